package io.culver.accounts.store.memory;

import io.culver.accounts.store.AccountStore;

/** Accounts in maps, lost when the process ends. */
public final class MemoryAccountStore {
    private MemoryAccountStore() {}

    /** An empty store. */
    public static AccountStore open() {
        return new AccountStore(
                new MemoryAccountDirectory(),
                new MemoryCredentialStore(),
                new MemoryLoginHistories(),
                new MemoryGrantRecords(),
                new MemorySharingRecords(),
                new MemoryRegistry());
    }
}
