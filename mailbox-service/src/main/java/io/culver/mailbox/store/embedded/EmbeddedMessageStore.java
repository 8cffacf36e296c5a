package io.culver.mailbox.store.embedded;

import io.culver.mailbox.codec.meta.SortKeysCodec;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.SlimMetas;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.encryption.Place;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import io.culver.storage.embedded.Batch;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.RowKeys;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Message metas and sort keys in RocksDB, both with the key {@code account email-id}; also
 * overviews, which are copies of a part of the metas. Writes are not synchronous: the next append
 * to an account's log makes them durable.
 */
final class EmbeddedMessageStore implements MessageStore {
    /** Rows per read. Small, as a read from RocksDB costs little. */
    private static final int BATCH = 32;

    /**
     * Sort keys are read in one range if it has at most this many ids for each wanted one. A row
     * read by its key costs several times as much as one of a range.
     */
    private static final int DENSE = 4;

    /** So few messages wait in memory for their log entry, and are one write with it. */
    private static final int CARRIED = 8;

    private final Database database;

    private final SmallMessages small;
    private final StoreCipher cipher;

    EmbeddedMessageStore(Database database, StoreCipher cipher) {
        this.cipher = cipher;
        this.database = database;

        this.small = new SmallMessages(database);
    }

    @Override
    public void put(AccountId account, EmailId id, MessageMeta meta) {
        requireRoom(account, id, meta);
        byte[] stored = StoredMeta.seal(account, id, meta);
        byte[] sortKeys = sortKeysRow(account, id, meta);
        database.putUnsynced(ColumnFamily.META, key(account, id), metaRow(account, id, stored));
        database.putUnsynced(ColumnFamily.DEFAULT, sortKeysKey(account, id.value()), sortKeys);
        database.putUnsynced(
                ColumnFamily.DEFAULT,
                overviewKey(account, id.value()),
                overviewRow(account, id, stored));
    }

    private byte[] metaRow(AccountId account, EmailId id, byte[] sealed) {
        return cipher.encrypt(Place.of(Place.Kind.META, account, id), sealed);
    }

    private byte[] overviewRow(AccountId account, EmailId id, byte[] sealed) {
        return cipher.encrypt(
                Place.of(Place.Kind.OVERVIEW, account, id),
                StoredMeta.overview(account, id, sealed));
    }

    private byte[] sortKeysRow(AccountId account, EmailId id, MessageMeta meta) {
        return cipher.encrypt(
                Place.of(Place.Kind.SORT_KEYS, account, id),
                SortKeysCodec.encode(account, id, meta).shared());
    }

    private Octets chunkRow(AccountId account, MessageMeta meta, Octets chunk) {
        return cipher.encrypt(Place.ofChunk(account, meta.blob(), 0), chunk);
    }

    /** A large message has a meta before its chunks, and is not refused when that is replaced. */
    private void requireRoom(AccountId account, EmailId id, MessageMeta meta) {
        long octets = meta.size().octets();
        if (!database.admitted().hasRoom(octets) && readAlone(key(account, id)).isEmpty()) {
            database.admitted().requireRoom(octets);
        }
    }

    /** Whether no row makes the caller wait for the disk. */
    @Override
    public boolean keepsOctets(DataSize size) {
        return size.octets() <= Database.SMALL_CHUNK_OCTETS;
    }

    @Override
    public void put(AccountId account, NewContent content) {
        EmailId id = content.email();
        // The meta comes first: after a crash, sweeping finds the chunk by it.
        put(account, id, content.meta());
        content.chunk()
                .ifPresent(it -> small.put(account, id, chunkRow(account, content.meta(), it)));
    }

    @Override
    public void putAll(AccountId account, List<NewContent> contents, boolean isImport) {
        if (contents.size() <= CARRIED) {
            contents.forEach(it -> put(account, it));
        } else {
            database.admitted()
                    .requireRoom(
                            contents.stream().mapToLong(it -> it.meta().size().octets()).sum());
            database.writeUnsynced(batch -> contents.forEach(it -> add(account, it, batch)));
        }
    }

    private void add(AccountId account, NewContent content, Batch batch) {
        EmailId id = content.email();
        MessageMeta meta = content.meta();
        Optional<Octets> only = content.chunk().map(it -> chunkRow(account, meta, it));
        byte[] stored = StoredMeta.seal(account, id, meta);
        batch.put(
                ColumnFamily.DEFAULT,
                overviewKey(account, id.value()),
                overviewRow(account, id, stored));
        only.ifPresent(chunk -> SmallMessages.add(account, id, chunk, batch));
        batch.put(ColumnFamily.META, key(account, id), metaRow(account, id, stored));
        batch.put(
                ColumnFamily.DEFAULT,
                sortKeysKey(account, id.value()),
                sortKeysRow(account, id, meta));
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids) {
        CallSizes.checkIds(ids);
        return new MetaRanges(
                        database,
                        ColumnFamily.META,
                        id -> RowKeys.of(account.value(), id),
                        rows -> cipher.decrypt(Place.Kind.META, account, rows))
                .read(account, ids, some -> rows(account, some))
                .orElseGet(() -> MetaPage.read(account, ids, BATCH, some -> rows(account, some)));
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids, Set<MetaPart> parts) {
        if (parts.isEmpty() || !StoredMeta.OVERVIEW.containsAll(parts)) {
            return get(account, ids);
        }
        CallSizes.checkIds(ids);
        return new MetaRanges(
                        database,
                        ColumnFamily.DEFAULT,
                        id -> overviewKey(account, id),
                        rows -> cipher.decrypt(Place.Kind.OVERVIEW, account, rows))
                .read(account, ids, some -> rows(account, some))
                .orElseGet(() -> get(account, ids));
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
        return cipher.decrypt(Place.Kind.META, account, found);
    }

    /** Returns a row without content if it is damaged, so that the others can be read. */
    private Optional<byte[]> readAlone(byte[] key) {
        try {
            return database.get(ColumnFamily.META, key);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Optional.of(new byte[0]);
        }
    }

    @Override
    public void delete(AccountId account, EmailId id) {
        database.writeUnsynced(batch -> {
            SmallMessages.delete(account, id, batch);
            batch.delete(ColumnFamily.DEFAULT, overviewKey(account, id.value()));
            batch.delete(ColumnFamily.META, key(account, id));
            batch.delete(ColumnFamily.DEFAULT, sortKeysKey(account, id.value()));
        });
    }

    @Override
    public void deleteAll(AccountId account, Collection<EmailId> ids) {
        ids.forEach(it -> delete(account, it));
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
        return cipher.decryptSortKeys(account, found);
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
        Map<EmailId, Octets> rows = cipher.encryptSortKeys(account, keys);
        database.writeUnsynced(batch -> {
            for (Map.Entry<EmailId, Octets> row : rows.entrySet()) {
                batch.put(
                        ColumnFamily.DEFAULT,
                        sortKeysKey(account, row.getKey().value()),
                        row.getValue().toArray());
            }
        });
    }

    private static byte[] sortKeysKey(AccountId account, long id) {
        return SmallTable.SORT_KEYS.key(account.value(), number(id));
    }

    private static byte[] overviewKey(AccountId account, long id) {
        return SmallTable.OVERVIEW.key(account.value(), number(id));
    }

    private static byte[] number(long id) {
        return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
    }

    private static byte[] key(AccountId account, EmailId id) {
        return RowKeys.of(account.value(), id.value());
    }

    @Override
    public List<EmailId> listAfter(AccountId account, long email) {
        return database.scan(
                ColumnFamily.META,
                RowKeys.of(account.value(), email + 1),
                RowKeys.of(account.value(), Long.MAX_VALUE),
                MailboxLimits.IDS_PER_CALL,
                (key, _) -> new EmailId(RowKeys.number(key)));
    }

    /** Only reads by id get past a damaged file. */
    @Override
    public long skipUnused(AccountId account, long from, long to) {
        return from;
    }

    @Override
    public ThreadLinks threads() {
        return new EmbeddedThreadLinks(database);
    }

    @Override
    public Optional<SlimMetas> slimMetas() {
        return Optional.empty();
    }
}
