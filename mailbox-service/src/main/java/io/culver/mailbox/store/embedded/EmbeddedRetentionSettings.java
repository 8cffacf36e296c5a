package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.model.AccountId;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Retention settings in RocksDB: the key is {@code account}, the value {@code period changed from},
 * in milliseconds.
 */
final class EmbeddedRetentionSettings implements RetentionSettings {
    private static final long STANDARD = -1;

    private final Database database;

    EmbeddedRetentionSettings(Database database) {
        this.database = database;
    }

    @Override
    public Optional<RetentionSetting> find(AccountId account) {
        return database.get(ColumnFamily.DEFAULT, key(account))
                .map(ByteBuffer::wrap)
                .map(EmbeddedRetentionSettings::decode);
    }

    private static RetentionSetting decode(ByteBuffer row) {
        long period = row.getLong();
        return new RetentionSetting(
                period == STANDARD ? Optional.empty() : Optional.of(Duration.ofMillis(period)),
                Instant.ofEpochMilli(row.getLong()),
                Instant.ofEpochMilli(row.getLong()));
    }

    @Override
    public void put(AccountId account, RetentionSetting setting) {
        byte[] row =
                ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(setting.period().map(Duration::toMillis).orElse(STANDARD))
                        .putLong(setting.changed().toEpochMilli())
                        .putLong(setting.from().toEpochMilli())
                        .array();
        database.write(batch -> batch.put(ColumnFamily.DEFAULT, key(account), row));
    }

    @Override
    public void delete(AccountId account) {
        database.write(batch -> batch.delete(ColumnFamily.DEFAULT, key(account)));
    }

    @Override
    public Optional<RetentionSetting> inForce(AccountId account) {
        return find(account);
    }

    private static byte[] key(AccountId account) {
        return SmallTable.RETENTION.key(account.value());
    }
}
