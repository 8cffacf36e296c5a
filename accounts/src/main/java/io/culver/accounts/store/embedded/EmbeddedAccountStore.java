package io.culver.accounts.store.embedded;

import io.culver.accounts.store.AccountStore;
import io.culver.storage.embedded.Database;

/** Accounts in RocksDB. */
public final class EmbeddedAccountStore {
    private EmbeddedAccountStore() {}

    /** The accounts of a database, which the caller closes. */
    public static AccountStore in(Database database) {
        return new AccountStore(
                new EmbeddedAccountDirectory(database),
                new EmbeddedCredentialStore(database),
                new EmbeddedLoginHistories(database),
                new EmbeddedGrantRecords(database),
                new EmbeddedSharingRecords(database),
                new EmbeddedRegistry(database));
    }
}
