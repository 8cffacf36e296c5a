package io.culver.mailbox.store.embedded;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.RowKeys;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The positions of receivers in RocksDB, with the key {@code receiver slice account} and the value
 * {@code version turn known part lastBase}.
 */
final class EmbeddedLogPositions implements LogPositions {
    private static final int UUID_BYTES = 16;

    /** Receivers are one octet: their number, or this one, which their number follows. */
    private static final byte LONG_NUMBER = 2;

    /** Accounts that one scan returns. */
    private static final int PAGE = 256;

    private final Database database;

    private final SharedPositionRows shared;
    private final LockStripes locks = new LockStripes();

    /**
     * The accounts with a row, of each receiver that was listed. A scan would step over all deleted
     * rows each second, until RocksDB compacts them.
     */
    private final Map<Receiver, Set<AccountId>> listed = new ConcurrentHashMap<>();

    EmbeddedLogPositions(Database database) {

        this.database = database;
        shared = new EmbeddedSharedPositionRows(database);
    }

    @Override
    public Optional<Stored> find(Receiver receiver, AccountId account) {
        return database.get(ColumnFamily.DEFAULT, key(receiver, account))
                .map(ByteBuffer::wrap)
                .map(row ->
                        new Stored(
                                RowKeys.uuid(row),
                                RowKeys.uuid(row),
                                new LogPosition(new ModSeq(row.getLong()), row.getLong()),
                                new ModSeq(row.getLong())));
    }

    @Override
    public boolean swap(
            Receiver receiver, AccountId account, Optional<UUID> expected, Stored next) {
        return writeIf(
                receiver,
                account,
                expected,
                key -> database.write(batch -> batch.put(ColumnFamily.DEFAULT, key, value(next))));
    }

    /** The row is written with the commit, so both cost one sync. */
    @Override
    public boolean swapBeforeCommit(
            Receiver receiver, AccountId account, Optional<UUID> expected, Stored next) {
        return writeIf(
                receiver,
                account,
                expected,
                key -> database.putUnsynced(ColumnFamily.DEFAULT, key, value(next)));
    }

    private static byte[] value(Stored next) {
        ByteBuffer row = ByteBuffer.allocate(2 * UUID_BYTES + 3 * Long.BYTES);
        return RowKeys.put(RowKeys.put(row, next.version()), next.turn())
                .putLong(next.position().known().value())
                .putLong(next.position().part())
                .putLong(next.lastBase().value())
                .array();
    }

    @Override
    public boolean delete(Receiver receiver, AccountId account, UUID expected) {
        return writeIf(
                receiver,
                account,
                Optional.of(expected),
                key -> database.write(batch -> batch.delete(ColumnFamily.DEFAULT, key)));
    }

    private boolean writeIf(
            Receiver receiver, AccountId account, Optional<UUID> expected, Consumer<byte[]> write) {
        return locks.locked(
                account,
                () -> {
                    if (!expected.equals(find(receiver, account).map(Stored::version))) {
                        return false;
                    }
                    write.accept(key(receiver, account));
                    var _ = updateList(receiver, account);
                    return true;
                });
    }

    @Override
    public void forEach(Receiver receiver, DirectorySlice slice, Consumer<AccountId> visitor) {
        forEach(receiver, slice.index(), slice.index() + 1, visitor);
    }

    @Override
    public synchronized List<AccountId> list(
            Receiver receiver, Predicate<DirectorySlice> slices, int limit) {
        Set<AccountId> accounts = listed.get(receiver);
        if (accounts == null) {
            accounts = ConcurrentHashMap.newKeySet();
            listed.put(receiver, accounts);
            try {
                forEach(
                        receiver,
                        0,
                        receiver.sliceCount(),
                        it -> locks.locked(it, () -> updateList(receiver, it)));
            } catch (RuntimeException failure) {
                listed.remove(receiver);
                throw failure;
            }
        }
        return accounts.stream()
                .filter(it -> slices.test(receiver.sliceOf(it)))
                .limit(limit)
                .toList();
    }

    /** To be called with the account's lock. Returns whether the list has changed. */
    private boolean updateList(Receiver receiver, AccountId account) {
        Set<AccountId> accounts = listed.get(receiver);
        return accounts != null
                && (find(receiver, account).isPresent()
                        ? accounts.add(account)
                        : accounts.remove(account));
    }

    private void forEach(
            Receiver receiver, int firstSlice, int endSlice, Consumer<AccountId> visitor) {
        byte[] from = key(receiver, firstSlice, new UUID(0, 0));
        byte[] end = key(receiver, endSlice, new UUID(0, 0));
        Set<AccountId> unwritten = new HashSet<>();
        database.unwrittenKeys(ColumnFamily.DEFAULT, from, end)
                .forEach(it -> unwritten.add(accountOf(it)));
        unwritten.forEach(visitor);
        while (true) {
            List<byte[]> keys =
                    database.scan(ColumnFamily.DEFAULT, from, end, PAGE, (key, _) -> key);
            keys.stream()
                    .map(EmbeddedLogPositions::accountOf)
                    .filter(it -> !unwritten.contains(it))
                    .forEach(visitor);
            if (keys.size() < PAGE) {
                return;
            }
            from = Arrays.copyOf(keys.getLast(), keys.getLast().length + 1);
        }
    }

    private static AccountId accountOf(byte[] key) {
        return new AccountId(RowKeys.uuid(ByteBuffer.wrap(key).position(key.length - UUID_BYTES)));
    }

    private static byte[] key(Receiver receiver, AccountId account) {
        return key(receiver, receiver.sliceOf(account).index(), account.value());
    }

    private static byte[] key(Receiver receiver, int slice, UUID account) {
        int number = receiver.number();
        boolean isLong = number >= LONG_NUMBER;
        ByteBuffer key =
                ByteBuffer.allocate(1 + (isLong ? Integer.BYTES : 0) + Short.BYTES + UUID_BYTES);
        (isLong ? key.put(LONG_NUMBER).putInt(number) : key.put((byte) number))
                .putShort((short) slice);
        return SmallTable.LOG_POSITION.key(RowKeys.put(key, account).array());
    }

    @Override
    public SharedPositionRows shared() {
        return shared;
    }
}
