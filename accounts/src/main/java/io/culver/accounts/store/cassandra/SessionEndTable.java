package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Table {@code session_end}: one partition per account. The time is part of the key, so that
 * deleting an old row never hits a new one.
 */
final class SessionEndTable {
    private static final String INSERT =
            """
            INSERT INTO session_end (account_id, ended_at, credential)
            VALUES (:account, :time, :credential)
            """;
    private static final String DELETE =
            """
            DELETE FROM session_end
            WHERE account_id = :account AND ended_at = :time AND credential = :credential
            """;
    private static final String SELECT =
            """
            SELECT account_id, ended_at, credential FROM session_end WHERE account_id IN :accounts
            """;
    private static final String LIST =
            """
            SELECT account_id, ended_at, credential FROM session_end
            """;

    private static final int PAGE_ROWS = 500;

    /** Partitions of one statement. Nearly all are empty, which replicas know from memory. */
    private static final int ACCOUNTS = 20;

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement delete;
    private final PreparedStatement select;
    private final PreparedStatement list;

    SessionEndTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT);
        delete = client.prepare(DELETE);
        select = client.prepare(SELECT);
        list = client.prepare(LIST);
    }

    void insert(SessionEnd end) {
        write(insert, end);
    }

    void delete(SessionEnd end) {
        write(delete, end);
    }

    private void write(PreparedStatement statement, SessionEnd end) {
        client.row(
                statement
                        .bind()
                        .setUuid("account", end.account().value())
                        .setInstant("time", end.time())
                        .setString("credential", end.credential())
                        .setIdempotent(true));
    }

    List<SessionEnd> select(Collection<AccountId> accounts) {
        List<BoundStatement> statements =
                accounts.stream()
                        .map(AccountId::value)
                        .gather(Gatherers.windowFixed(ACCOUNTS))
                        .map(ids ->
                                select.bind()
                                        .setList("accounts", ids, UUID.class)
                                        .setIdempotent(true))
                        .toList();
        return client.all(statements).stream().map(SessionEndTable::end).toList();
    }

    void forEach(Consumer<SessionEnd> visitor) {
        client.scan(list.bind().setPageSize(PAGE_ROWS), row -> visitor.accept(end(row)));
    }

    private static SessionEnd end(Row row) {
        return new SessionEnd(
                new AccountId(Columns.uuid(row, "account_id")),
                Columns.text(row, "credential"),
                Columns.instant(row, "ended_at"));
    }
}
