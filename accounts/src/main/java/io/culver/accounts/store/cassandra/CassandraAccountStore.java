package io.culver.accounts.store.cassandra;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DeletionIndex;
import io.culver.storage.cassandra.CqlClient;

/** Accounts in Cassandra. */
public final class CassandraAccountStore {
    private CassandraAccountStore() {}

    /** Prepares the statements with a client, which the caller closes. */
    public static AccountStore on(CqlClient client) {
        var registry = new RegistryTable(client);
        return new AccountStore(
                new CassandraAccountDirectory(
                        new LoginTable(client),
                        new AccountNameTable(client),
                        new DeletedAccountTable(client),
                        new DeletionIndex(registry)),
                new CredentialTable(client),
                new LoginHistoryTable(client),
                new CassandraGrantRecords(new GrantKeyTable(client), new SessionEndTable(client)),
                new SharedWithTable(client),
                registry);
    }
}
