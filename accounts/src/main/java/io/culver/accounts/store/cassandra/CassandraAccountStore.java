package io.culver.accounts.store.cassandra;

import io.culver.accounts.store.AccountStore;
import io.culver.storage.cassandra.CqlClient;

/** Accounts in Cassandra. */
public final class CassandraAccountStore {
    private CassandraAccountStore() {}

    /** Prepares the statements with a client, which the caller closes. */
    public static AccountStore on(CqlClient client) {
        return new AccountStore(
                new CassandraAccountDirectory(
                        new LoginTable(client),
                        new AccountNameTable(client),
                        new DeletedAccountTable(client)),
                new CredentialTable(client),
                new LoginHistoryTable(client),
                new CassandraGrantRecords(new GrantKeyTable(client), new SessionEndTable(client)),
                new SharedWithTable(client),
                new RegistryTable(client));
    }
}
