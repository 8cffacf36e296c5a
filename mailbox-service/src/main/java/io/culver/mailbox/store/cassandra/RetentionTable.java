package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.model.AccountId;
import io.culver.storage.cassandra.CqlClient;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** Table {@code retention}: one row per account with a setting. */
final class RetentionTable implements RetentionSettings {
    private static final String SELECT =
            """
            SELECT period, changed_at, kept_from FROM retention WHERE account_id = :account
            """;
    private static final String INSERT =
            """
            INSERT INTO retention (account_id, period, changed_at, kept_from)
            VALUES (:account, :period, :changed, :kept) USING TIMESTAMP :time
            """;
    private static final String DELETE =
            """
            DELETE FROM retention USING TIMESTAMP :time WHERE account_id = :account
            """;

    private final CqlClient client;
    private final SettingTimes times;
    private final PreparedStatement select;
    private final PreparedStatement insert;
    private final PreparedStatement delete;

    RetentionTable(CqlClient client, SettingTimes times) {
        this.times = times;
        this.client = client;
        select = client.prepare(SELECT);
        insert = client.prepare(INSERT);
        delete = client.prepare(DELETE);
    }

    @Override
    public Optional<RetentionSetting> find(AccountId account) {
        return client.row(select.bind().setUuid("account", account.value()).setIdempotent(true))
                .map(RetentionTable::setting);
    }

    private static RetentionSetting setting(Row row) {
        return new RetentionSetting(
                row.isNull("period")
                        ? Optional.empty()
                        : Optional.of(Duration.ofMillis(row.getLong("period"))),
                Objects.requireNonNull(row.getInstant("changed_at")),
                Objects.requireNonNull(row.getInstant("kept_from")));
    }

    @Override
    public void put(AccountId account, RetentionSetting setting) {
        BoundStatement row =
                insert.bind()
                        .setUuid("account", account.value())
                        .setLong("time", times.next(account))
                        .setToNull("period")
                        .setInstant("changed", setting.changed())
                        .setInstant("kept", setting.from());
        if (setting.period().isPresent()) {
            row = row.setLong("period", setting.period().get().toMillis());
        }
        client.row(row.setIdempotent(true));
    }

    @Override
    public void delete(AccountId account) {
        client.row(
                delete.bind()
                        .setLong("time", times.next(account))
                        .setUuid("account", account.value())
                        .setIdempotent(true));
    }

    @Override
    public Optional<RetentionSetting> inForce(AccountId account) {
        return find(account);
    }
}
