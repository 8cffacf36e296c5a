package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The rows about emptying Trash and Junk in RocksDB. The key {@code account 0} has the days for
 * Trash and for Junk, {@code account 1} the last check.
 */
final class EmbeddedExpiryRows implements ExpiryRows {
    private static final byte SETTING = 0;
    private static final byte CHECK = 1;
    private static final int STANDARD = -1;

    private final Database database;

    EmbeddedExpiryRows(Database database) {
        this.database = database;
    }

    @Override
    public Stored find(AccountId account) {
        return new Stored(
                database.get(ColumnFamily.DEFAULT, key(account, SETTING))
                        .map(ByteBuffer::wrap)
                        .map(it -> new ExpirySetting(period(it.getInt()), period(it.getInt())))
                        .orElse(ExpirySetting.NONE),
                database.get(ColumnFamily.DEFAULT, key(account, CHECK))
                        .map(Octets::wrap)
                        .orElse(Octets.EMPTY));
    }

    private static Optional<ExpiryPeriod> period(int days) {
        return days == STANDARD ? Optional.empty() : Optional.of(new ExpiryPeriod(days));
    }

    @Override
    public void put(AccountId account, ExpirySetting setting) {
        byte[] row =
                ByteBuffer.allocate(2 * Integer.BYTES)
                        .putInt(setting.trash().map(ExpiryPeriod::days).orElse(STANDARD))
                        .putInt(setting.junk().map(ExpiryPeriod::days).orElse(STANDARD))
                        .array();
        database.write(batch -> batch.put(ColumnFamily.DEFAULT, key(account, SETTING), row));
    }

    @Override
    public void putCheck(AccountId account, Octets check) {
        database.write(
                batch -> batch.put(ColumnFamily.DEFAULT, key(account, CHECK), check.toArray()));
    }

    @Override
    public void delete(AccountId account) {
        database.write(batch -> {
            batch.delete(ColumnFamily.DEFAULT, key(account, SETTING));
            batch.delete(ColumnFamily.DEFAULT, key(account, CHECK));
        });
    }

    private static byte[] key(AccountId account, byte row) {
        return SmallTable.EXPIRY.key(account.value(), row);
    }
}
