package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.List;

/** Table {@code uidl}: one partition per account. */
final class UidlTable implements UidlPages {
    private static final String SELECT =
            """
            SELECT page, value FROM uidl WHERE account_id = :account AND page >= :page LIMIT :rows
            """;
    private static final String INSERT =
            """
            INSERT INTO uidl (account_id, page, value) VALUES (:account, :page, :value) USING TIMESTAMP :time
            """;
    private static final String DELETE =
            """
            DELETE FROM uidl USING TIMESTAMP :time WHERE account_id = :account
            """;

    private final CqlClient client;
    private final SettingTimes times;
    private final PreparedStatement select;
    private final PreparedStatement insert;
    private final PreparedStatement delete;

    UidlTable(CqlClient client, SettingTimes times) {
        this.times = times;
        this.client = client;
        select = client.prepare(SELECT);
        insert = client.prepare(INSERT);
        delete = client.prepare(DELETE);
    }

    @Override
    public List<Page> list(AccountId account, int from) {
        return client
                .rows(of(select, account).setInt("page", from).setInt("rows", PER_READ))
                .stream()
                .map(row -> new Page(row.getInt("page"), Columns.octets(row, "value")))
                .toList();
    }

    @Override
    public void put(AccountId account, Page page) {
        client.row(
                timed(insert, account)
                        .setInt("page", page.number())
                        .setByteBuffer("value", page.value().asReadOnlyBuffer()));
    }

    @Override
    public void deleteAll(AccountId account) {
        client.row(timed(delete, account));
    }

    private BoundStatement timed(PreparedStatement write, AccountId account) {
        return of(write, account).setLong("time", times.next(account));
    }

    private static BoundStatement of(PreparedStatement statement, AccountId account) {
        return statement.bind().setUuid("account", account.value()).setIdempotent(true);
    }
}
