package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.Optional;

/** Table {@code expiry}: one row per account whose Trash or Junk is emptied. */
final class ExpiryTable implements ExpiryRows {
    private static final String SELECT =
            """
            SELECT trash_days, junk_days, last_check FROM expiry WHERE account_id = :account
            """;
    private static final String SET =
            """
            UPDATE expiry USING TIMESTAMP :time SET trash_days = :trash, junk_days = :junk WHERE account_id = :account
            """;
    private static final String SET_CHECK =
            """
            UPDATE expiry SET last_check = :found WHERE account_id = :account
            """;
    private static final String DELETE =
            """
            DELETE FROM expiry USING TIMESTAMP :time WHERE account_id = :account
            """;

    private final CqlClient client;
    private final SettingTimes times;
    private final PreparedStatement select;
    private final PreparedStatement set;
    private final PreparedStatement setCheck;
    private final PreparedStatement delete;

    ExpiryTable(CqlClient client, SettingTimes times) {
        this.times = times;
        this.client = client;
        select = client.prepare(SELECT);
        set = client.prepare(SET);
        setCheck = client.prepare(SET_CHECK);
        delete = client.prepare(DELETE);
    }

    @Override
    public Stored find(AccountId account) {
        return client.row(of(select, account)).map(ExpiryTable::stored).orElse(Stored.NOTHING);
    }

    private static Stored stored(Row row) {
        return new Stored(
                new ExpirySetting(period(row, "trash_days"), period(row, "junk_days")),
                row.isNull("last_check") ? Octets.EMPTY : Columns.octets(row, "last_check"));
    }

    private static Optional<ExpiryPeriod> period(Row row, String column) {
        return row.isNull(column)
                ? Optional.empty()
                : Optional.of(new ExpiryPeriod(row.getInt(column)));
    }

    @Override
    public void put(AccountId account, ExpirySetting setting) {
        client.row(
                with(with(timed(set, account), "trash", setting.trash()), "junk", setting.junk()));
    }

    private static BoundStatement with(
            BoundStatement statement, String name, Optional<ExpiryPeriod> period) {
        return period.isPresent()
                ? statement.setInt(name, period.get().days())
                : statement.setToNull(name);
    }

    @Override
    public void putCheck(AccountId account, Octets check) {
        client.row(of(setCheck, account).setByteBuffer("found", check.asReadOnlyBuffer()));
    }

    @Override
    public void delete(AccountId account) {
        client.row(timed(delete, account));
    }

    private BoundStatement timed(PreparedStatement write, AccountId account) {
        return of(write, account).setLong("time", times.next(account));
    }

    private static BoundStatement of(PreparedStatement statement, AccountId account) {
        return statement.bind().setUuid("account", account.value()).setIdempotent(true);
    }
}
