package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.ParcelRows;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.NeedsBucket;
import io.culver.storage.embedded.Batch;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.RowKeys;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The rows about object storage in RocksDB, with the key {@code account number} and the value
 * {@code version value}.
 */
final class EmbeddedParcelRows implements ParcelRows {
    private static final int UUID_BYTES = 16;

    private final Database database;
    private final NeedsBucket needsBucket;
    private final LockStripes locks = new LockStripes();

    EmbeddedParcelRows(Database database, NeedsBucket needsBucket) {
        this.database = database;
        this.needsBucket = needsBucket;
    }

    @Override
    public Optional<Stored> find(AccountId account, long number) {
        byte[] key = key(account, number);
        return database.get(ColumnFamily.DEFAULT, key).map(value -> decode(key, value));
    }

    /** Keys are unsigned, so negative numbers follow all others. */
    @Override
    public List<Stored> list(AccountId account, long from, int limit) {
        return database.scan(
                ColumnFamily.DEFAULT,
                key(account, from),
                key(account, Long.MIN_VALUE),
                limit,
                EmbeddedParcelRows::decode);
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, Stored next) {
        CallSizes.checkRow(next);
        ByteBuffer row = ByteBuffer.allocate(UUID_BYTES + next.value().size());
        RowKeys.put(row, next.version()).put(next.value().asReadOnlyBuffer());
        byte[] key = key(account, next.number());
        return writeIf(
                account,
                next.number(),
                expected,
                batch -> batch.put(ColumnFamily.DEFAULT, key, row.array()));
    }

    @Override
    public boolean delete(AccountId account, long number, UUID expected) {
        return writeIf(
                account,
                number,
                Optional.of(expected),
                batch -> batch.delete(ColumnFamily.DEFAULT, key(account, number)));
    }

    private boolean writeIf(
            AccountId account, long number, Optional<UUID> expected, Batch.Content change) {
        return locks.locked(
                account,
                () -> {
                    if (!expected.equals(find(account, number).map(Stored::version))) {
                        return false;
                    }
                    database.write(change);
                    return true;
                });
    }

    @Override
    public void forEachAccount(Consumer<AccountId> visitor) {
        for (List<UUID> next = first(SmallTable.PARCEL.first());
                !next.isEmpty();
                next = first(SmallTable.PARCEL.end(next.getFirst()))) {
            visitor.accept(new AccountId(next.getFirst()));
        }
    }

    private List<UUID> first(byte[] from) {
        return database.scan(
                ColumnFamily.DEFAULT,
                from,
                SmallTable.PARCEL.last(),
                1,
                (key, _) -> SmallTable.id(key));
    }

    @Override
    public NeedsBucket needsBucket() {
        return needsBucket;
    }

    private static Stored decode(byte[] key, byte[] value) {
        ByteBuffer row = ByteBuffer.wrap(value);
        UUID version = RowKeys.uuid(row);
        return new Stored(
                ByteBuffer.wrap(SmallTable.rest(key)).getLong(), version, Octets.copyOf(row));
    }

    private static byte[] key(AccountId account, long number) {
        return SmallTable.PARCEL.key(
                account.value(), ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }
}
