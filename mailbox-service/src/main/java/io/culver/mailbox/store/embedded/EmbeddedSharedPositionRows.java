package io.culver.mailbox.store.embedded;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.embedded.Batch;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.RowKeys;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Shared positions in RocksDB, with the key {@code account} and the value {@code version
 * positions}.
 */
final class EmbeddedSharedPositionRows implements SharedPositionRows {
    private static final SmallTable TABLE = SmallTable.EVENT_POSITION;
    private static final int UUID_BYTES = 16;
    private static final int PAGE = 256;

    private final Database database;
    private final LockStripes locks = new LockStripes();

    EmbeddedSharedPositionRows(Database database) {
        this.database = database;
    }

    @Override
    public Optional<Found> find(AccountId account) {
        return database.get(ColumnFamily.DEFAULT, TABLE.key(account.value()))
                .map(EmbeddedSharedPositionRows::decode);
    }

    private static Found decode(byte[] row) {
        return new Found(
                RowKeys.uuid(ByteBuffer.wrap(row)),
                Octets.wrap(Arrays.copyOfRange(row, UUID_BYTES, row.length)));
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, UUID version, Octets value) {
        byte[] row =
                RowKeys.put(ByteBuffer.allocate(UUID_BYTES + value.size()), version)
                        .put(value.asReadOnlyBuffer())
                        .array();
        return writeIf(
                account,
                expected,
                batch -> batch.put(ColumnFamily.DEFAULT, TABLE.key(account.value()), row));
    }

    @Override
    public void delete(AccountId account, Found row) {
        var _ =
                writeIf(
                        account,
                        Optional.of(row.version()),
                        batch -> batch.delete(ColumnFamily.DEFAULT, TABLE.key(account.value())));
    }

    private boolean writeIf(AccountId account, Optional<UUID> expected, Batch.Content change) {
        return locks.locked(
                account,
                () -> {
                    boolean isSame = expected.equals(find(account).map(Found::version));
                    if (isSame) {
                        database.write(change);
                    }
                    return isSame;
                });
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, Octets> visitor) {
        int shift = Long.SIZE - DirectorySlice.BITS;
        byte[] from = TABLE.key(new UUID((long) first.index() << shift, 0));
        byte[] end = TABLE.end(new UUID(((last.index() + 1L) << shift) - 1, -1));
        while (true) {
            List<Map.Entry<UUID, Found>> page =
                    database.scan(
                            ColumnFamily.DEFAULT,
                            from,
                            end,
                            PAGE,
                            (key, value) -> Map.entry(SmallTable.id(key), decode(value)));
            page.forEach(it -> visitor.accept(new AccountId(it.getKey()), it.getValue().value()));
            if (page.size() < PAGE) {
                return;
            }
            from = TABLE.end(page.getLast().getKey());
        }
    }
}
