package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.ThreadLinks;
import io.culver.model.AccountId;
import io.culver.model.ThreadId;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Links in RocksDB, with the key {@code account slot} and the value {@code message thread}. */
record EmbeddedThreadLinks(Database database) implements ThreadLinks {
    private static final int PAGE = 1_000;

    @Override
    public List<ThreadLinks.Link> find(AccountId account, Set<Integer> slots) {
        return database
                .getReadable(
                        ColumnFamily.DEFAULT, slots.stream().map(it -> key(account, it)).toList())
                .stream()
                .flatMap(Optional::stream)
                .map(ByteBuffer::wrap)
                .map(it -> new ThreadLinks.Link(it.getLong(), new ThreadId(it.getLong())))
                .toList();
    }

    @Override
    public void put(AccountId account, Map<Integer, ThreadLinks.Link> links) {
        if (links.size() == 1) { // it is one write with its log entry
            links.forEach((slot, it) ->
                    database.putUnsynced(ColumnFamily.DEFAULT, key(account, slot), value(it)));
        } else {
            database.writeUnsynced(batch ->
                    links.forEach((slot, it) ->
                            batch.put(ColumnFamily.DEFAULT, key(account, slot), value(it))));
        }
    }

    @Override
    public void delete(AccountId account, Set<Integer> slots) {
        deleteRows(slots.stream().map(it -> key(account, it)).toList());
    }

    @Override
    public void deleteAll(AccountId account) {
        byte[] end = SmallTable.THREAD_LINK.end(account.value());
        deleteRows(database.unwrittenKeys(ColumnFamily.DEFAULT, key(account, 0), end));
        List<byte[]> keys = List.of(key(account, 0));
        do {
            keys = database.scan(ColumnFamily.DEFAULT, keys.getLast(), end, PAGE, (key, _) -> key);
            deleteRows(keys);
        } while (keys.size() == PAGE);
    }

    private void deleteRows(List<byte[]> keys) {
        if (!keys.isEmpty()) {
            database.writeUnsynced(
                    batch -> keys.forEach(it -> batch.delete(ColumnFamily.DEFAULT, it)));
        }
    }

    private static byte[] key(AccountId account, int slot) {
        return SmallTable.THREAD_LINK.key(
                account.value(), ByteBuffer.allocate(Integer.BYTES).putInt(slot).array());
    }

    private static byte[] value(ThreadLinks.Link it) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(it.message())
                .putLong(it.thread().value())
                .array();
    }
}
