package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.CallSizes;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.embedded.Batch;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.RowKeys;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/**
 * The only chunks of small messages, with the key {@code account email-id}: a download reads them
 * as one range. Only stores of the latest format get such rows.
 */
final class SmallMessages {
    /** Ids from which on a range is worth it. */
    private static final int IDS_MIN = 8;

    /** A range has at most this many ids for each one that is wanted. */
    private static final int DENSE = 2;

    /** Size at which a range ends: twice what callers request at once. */
    private static final DataSize SIZE = DataSize.ofMebibytes(1);

    private final Database database;

    SmallMessages(Database database) {
        this.database = database;
    }

    void put(AccountId account, EmailId id, Octets chunk) {
        CallSizes.checkChunk(chunk);
        database.putUnsynced(ColumnFamily.CHUNK, key(account, id.value()), chunk.shared());
    }

    static void add(AccountId account, EmailId id, Octets chunk, Batch batch) {
        CallSizes.checkChunk(chunk);
        batch.put(ColumnFamily.CHUNK, key(account, id.value()), chunk.shared());
    }

    static void delete(AccountId account, EmailId id, Batch batch) {
        batch.delete(ColumnFamily.CHUNK, key(account, id.value()));
    }

    /** The chunks that exist and are intact, and maybe those of other ids. */
    Map<EmailId, Octets> readable(AccountId account, Collection<EmailId> ids) {
        Map<EmailId, Octets> found = HashMap.newHashMap(ids.size());
        if (ids.size() >= IDS_MIN) {
            readRange(account, ids, found);
        }
        // Rows that wait for the next write are in no range.
        List<EmailId> rest = ids.stream().filter(id -> !found.containsKey(id)).toList();
        List<Optional<byte[]>> rows =
                database.getReadable(
                        ColumnFamily.CHUNK,
                        rest.stream().map(id -> key(account, id.value())).toList());
        for (int i = 0; i < rows.size(); i++) {
            EmailId id = rest.get(i);
            rows.get(i).ifPresent(row -> found.put(id, Octets.wrap(row)));
        }
        return found;
    }

    private void readRange(AccountId account, Collection<EmailId> ids, Map<EmailId, Octets> found) {
        LongSummaryStatistics range = ids.stream().mapToLong(EmailId::value).summaryStatistics();
        if (range.getMax() - range.getMin() >= (long) DENSE * ids.size()) {
            return;
        }
        try {
            database.scan(
                            ColumnFamily.CHUNK,
                            key(account, range.getMin()),
                            key(account, range.getMax() + 1),
                            SIZE,
                            (key, value) ->
                                    Map.entry(new EmailId(RowKeys.number(key)), Octets.wrap(value)))
                    .forEach(row -> found.put(row.getKey(), row.getValue()));
        } catch (MailException failure) {
            if (failure.error() != MailError.CORRUPTION) { // else the intact ones are read by key
                throw failure;
            }
        }
    }

    /**
     * A chunk that is not {@link #readable}: without content if it is damaged, so that it is
     * reported.
     */
    Optional<Octets> readAlone(AccountId account, EmailId id) {
        try {
            return database.get(ColumnFamily.CHUNK, key(account, id.value())).map(Octets::wrap);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Optional.of(Octets.EMPTY);
        }
    }

    private static byte[] key(AccountId account, long id) {
        return RowKeys.of(account.value(), id);
    }
}
