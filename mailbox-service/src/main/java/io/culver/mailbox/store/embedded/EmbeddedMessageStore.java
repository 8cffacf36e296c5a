package io.culver.mailbox.store.embedded;

import io.culver.mailbox.codec.meta.SortKeysCodec;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.RowKeys;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/**
 * Message metas and sort keys in RocksDB, both with the key {@code account email-id}. Writes are
 * not synchronous: the next append to an account's log makes them durable.
 */
final class EmbeddedMessageStore implements MessageStore {
    /** Rows per read. Small, as a read from RocksDB costs little. */
    private static final int BATCH = 32;

    /**
     * Sort keys are read in one range if it has at most this many ids for each wanted one. A row
     * read by its key costs several times as much as one of a range.
     */
    private static final int DENSE = 4;

    private final Database database;
    private final EmbeddedBlobStore blobs;

    EmbeddedMessageStore(Database database, EmbeddedBlobStore blobs) {
        this.database = database;
        this.blobs = blobs;
    }

    @Override
    public void put(AccountId account, EmailId id, MessageMeta meta) {
        byte[] stored = StoredMeta.seal(account, id, meta);
        byte[] sortKeys = SortKeysCodec.encode(account, id, meta).toArray();
        database.putUnsynced(ColumnFamily.META, key(account, id), stored);
        database.putUnsynced(ColumnFamily.DEFAULT, sortKeysKey(account, id.value()), sortKeys);
    }

    /** Whether no row makes the caller wait for the disk. */
    @Override
    public boolean keepsOctets(DataSize size) {
        return size.octets() <= Database.SMALL_CHUNK_OCTETS;
    }

    @Override
    public void put(AccountId account, EmailId id, MessageMeta meta, Octets chunk) {
        blobs.put(meta.blob(), 0, chunk);
        put(account, id, meta);
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids) {
        CallSizes.checkIds(ids);
        return new MetaRanges(database)
                .read(account, ids, some -> rows(account, some))
                .orElseGet(() -> MetaPage.read(account, ids, BATCH, some -> rows(account, some)));
    }

    private Map<EmailId, byte[]> rows(AccountId account, List<EmailId> ids) {
        List<byte[]> keys = ids.stream().map(id -> key(account, id)).toList();
        List<Optional<byte[]>> rows = database.getReadable(ColumnFamily.META, keys);
        Map<EmailId, byte[]> found = HashMap.newHashMap(ids.size());
        for (int i = 0; i < rows.size(); i++) {
            EmailId id = ids.get(i);
            byte[] key = keys.get(i);
            rows.get(i).or(() -> readAlone(key)).ifPresent(row -> found.put(id, row));
        }
        return found;
    }

    /** Returns a row without content if it is damaged, so that the others can be read. */
    private Optional<byte[]> readAlone(byte[] key) {
        try {
            return database.get(ColumnFamily.META, key);
        } catch (MailException failure) {
            if (failure.error() == MailError.CORRUPTION) {
                return Optional.of(new byte[0]);
            }
            throw failure;
        }
    }

    @Override
    public void delete(AccountId account, EmailId id) {
        database.writeUnsynced(batch -> {
            batch.delete(ColumnFamily.META, key(account, id));
            batch.delete(ColumnFamily.DEFAULT, sortKeysKey(account, id.value()));
        });
    }

    @Override
    public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
        CallSizes.checkIds(ids);
        LongSummaryStatistics range = ids.stream().mapToLong(EmailId::value).summaryStatistics();
        Map<EmailId, Octets> found = HashMap.newHashMap(ids.size());
        if (range.getMax() - range.getMin() < (long) DENSE * ids.size()) {
            rangeOfSortKeys(account, range.getMin(), range.getMax())
                    .forEach(row -> found.put(row.id, row.value));
        }
        // Rows that wait for the next write are in no range.
        List<EmailId> rest = ids.stream().filter(id -> !found.containsKey(id)).toList();
        List<Optional<byte[]>> rows =
                database.getReadable( // damaged ones are made again
                        ColumnFamily.DEFAULT,
                        rest.stream().map(id -> sortKeysKey(account, id.value())).toList());
        for (int i = 0; i < rows.size(); i++) {
            EmailId id = rest.get(i);
            rows.get(i).ifPresent(row -> found.put(id, Octets.wrap(row)));
        }
        return found;
    }

    private record SortKeysRow(EmailId id, Octets value) {}

    private List<SortKeysRow> rangeOfSortKeys(AccountId account, long first, long last) {
        return database.scan(
                ColumnFamily.DEFAULT,
                sortKeysKey(account, first),
                sortKeysKey(account, last + 1), // unsigned, so it is greater also after an overflow
                Integer.MAX_VALUE,
                (key, value) ->
                        new SortKeysRow(
                                new EmailId(ByteBuffer.wrap(SmallTable.rest(key)).getLong()),
                                Octets.wrap(value)));
    }

    @Override
    public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
        CallSizes.checkIds(keys.keySet());
        database.writeUnsynced(batch -> {
            for (Map.Entry<EmailId, Octets> row : keys.entrySet()) {
                batch.put(
                        ColumnFamily.DEFAULT,
                        sortKeysKey(account, row.getKey().value()),
                        row.getValue().toArray());
            }
        });
    }

    private static byte[] sortKeysKey(AccountId account, long id) {
        byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(id).array();
        return SmallTable.SORT_KEYS.key(account.value(), number);
    }

    private static byte[] key(AccountId account, EmailId id) {
        return RowKeys.of(account.value(), id.value());
    }
}
