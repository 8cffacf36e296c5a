package io.culver.accounts.store.cassandra;

import static com.datastax.oss.driver.api.core.ConsistencyLevel.LOCAL_QUORUM;
import static com.datastax.oss.driver.api.core.ConsistencyLevel.LOCAL_SERIAL;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.cassandra.AccountNameTable.Claim;
import io.culver.accounts.store.cassandra.LoginTable.Keyed;
import io.culver.model.LoginName;
import io.culver.storage.cassandra.CqlClient;
import java.util.Optional;

/**
 * Repairs the tables of accounts after their snapshots were loaded, which are of different moments.
 * No other process may use the keyspace.
 */
public final class LoadedNames {
    private final LoginTable accounts;
    private final AccountNameTable names;
    private final DeletedAccountTable deletions;

    public LoadedNames(CqlClient client) {
        accounts = new LoginTable(client);
        names = new AccountNameTable(client);
        deletions = new DeletedAccountTable(client);
    }

    /** Claims the names that accounts list and cannot be found by, as they were being renamed. */
    public void claimAll() {
        accounts.forEachRow(row ->
                row.entry().names().stream()
                        .filter(it -> !it.equals(row.key()))
                        .forEach(it -> claim(it, row.key())));
    }

    private void claim(LoginName name, LoginName key) {
        Optional<Claim> old = names.select(name, LOCAL_QUORUM);
        boolean isFound =
                old.filter(it -> it.key().equals(key) || lists(it.key(), name)).isPresent();
        if (!isFound && !lists(name, name)) {
            var next = Claim.of(name, key);
            var _ =
                    old.map(it -> names.replace(it, next))
                            .orElseGet(() -> names.insert(next))
                            .isApplied();
        }
    }

    private boolean lists(LoginName key, LoginName name) {
        Optional<Keyed> row = accounts.select(key, LOCAL_SERIAL);
        return row.isPresent() && row.get().has(name);
    }

    /** Writes the record of a deleted account. */
    public void record(Deletion deletion) {
        deletions.write(deletion);
    }
}
