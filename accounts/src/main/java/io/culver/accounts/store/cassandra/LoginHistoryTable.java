package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.StoredLogins;
import io.culver.model.AccountId;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * Table {@code login_history}: one partition per account. Written conditionally only, so that no
 * login is lost if two nodes write. Logins and lists read at LOCAL_QUORUM, all else at
 * LOCAL_SERIAL.
 */
final class LoginHistoryTable implements LoginHistories {
    private static final String SWAP =
            """
            UPDATE login_history SET version = :next, last_login = :last, logins = :logins
            WHERE account_id = :account IF version = :expected
            """;
    private static final String DELETE =
            """
            DELETE FROM login_history WHERE account_id = :account IF EXISTS
            """;
    private static final String SELECT =
            """
            SELECT version, last_login, logins FROM login_history WHERE account_id = :account
            """;
    private static final String LIST =
            """
            SELECT account_id, last_login FROM login_history WHERE account_id IN :accounts
            """;

    /** Partitions of one statement. */
    private static final int ACCOUNTS = 20;

    private final CqlClient client;
    private final PreparedStatement swap;
    private final PreparedStatement delete;
    private final PreparedStatement select;
    private final PreparedStatement list;

    LoginHistoryTable(CqlClient client) {
        this.client = client;
        swap = client.prepare(SWAP);
        delete = client.prepare(DELETE);
        select = client.prepare(SELECT);
        list = client.prepare(LIST);
    }

    @Override
    public Optional<StoredLogins> find(AccountId account) {
        return select(account, ConsistencyLevel.LOCAL_SERIAL);
    }

    @Override
    public Optional<StoredLogins> findQuickly(AccountId account) {
        return select(account, ConsistencyLevel.LOCAL_QUORUM);
    }

    private Optional<StoredLogins> select(AccountId account, ConsistencyLevel level) {
        return client.row(
                        select.bind()
                                .setUuid("account", account.value())
                                .setConsistencyLevel(level)
                                .setIdempotent(true))
                .map(row ->
                        new StoredLogins(
                                Columns.uuid(row, "version"),
                                last(row),
                                Columns.octets(row, "logins")));
    }

    /** If there is no row, the condition that the version is null holds. */
    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, StoredLogins next) {
        BoundStatement bound =
                swap.bind()
                        .setUuid("account", account.value())
                        .setUuid("next", next.version())
                        .setToNull("last")
                        .setByteBuffer("logins", next.logins().asReadOnlyBuffer())
                        .setToNull("expected");
        if (next.last().isPresent()) {
            bound = bound.setInstant("last", next.last().get());
        }
        return client.conditionally(
                        expected.isPresent() ? bound.setUuid("expected", expected.get()) : bound)
                .isApplied();
    }

    @Override
    public void delete(AccountId account) {
        var _ = client.conditionally(delete.bind().setUuid("account", account.value())).isApplied();
    }

    @Override
    public Map<AccountId, Instant> lastOf(List<AccountId> accounts) {
        List<BoundStatement> statements =
                accounts.stream()
                        .map(AccountId::value)
                        .gather(Gatherers.windowFixed(ACCOUNTS))
                        .map(ids ->
                                list.bind()
                                        .setList("accounts", ids, UUID.class)
                                        .setIdempotent(true))
                        .toList();
        Map<AccountId, Instant> found = new HashMap<>();
        for (Row row : client.all(statements)) {
            last(row)
                    .ifPresent(it -> found.put(new AccountId(Columns.uuid(row, "account_id")), it));
        }
        return found;
    }

    private static Optional<Instant> last(Row row) {
        return Optional.ofNullable(row.getInstant("last_login"));
    }
}
