package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.MetaPage;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.RowKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the metas of ids that are close to each other as one range, which costs a fraction of as
 * many reads by key. The messages of a mailbox mostly have such ids.
 */
final class MetaRanges {
    /** Ids from which on a range is worth it. */
    private static final int IDS_MIN = 8;

    /** A range has at most this many ids for each one that is wanted. */
    private static final int DENSE = 2;

    /** Size at which a range ends. The caller handles it while the next one is read. */
    private static final DataSize SIZE = DataSize.ofKibibytes(512);

    private final Database database;

    MetaRanges(Database database) {
        this.database = database;
    }

    /**
     * Reads the first of these ids. Returns empty if they are not close to each other, or a row is
     * damaged; then each must be read by its key.
     *
     * @param byKey reads rows by their keys
     */
    Optional<MetaPage> read(
            AccountId account,
            List<EmailId> ids,
            Function<List<EmailId>, Map<EmailId, byte[]>> byKey) {
        List<EmailId> close = close(ids);
        if (close.size() < IDS_MIN) {
            return Optional.empty();
        }
        try {
            return Optional.of(range(account, close, byKey));
        } catch (MailException failure) {
            if (failure.error() == MailError.CORRUPTION) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** The first ids, as far as they ascend and are close to each other. */
    private static List<EmailId> close(List<EmailId> ids) {
        int count = Math.min(1, ids.size());
        while (count < ids.size()) {
            long next = ids.get(count).value();
            boolean isClose = next - ids.getFirst().value() < (long) DENSE * (count + 1);
            if (next <= ids.get(count - 1).value() || !isClose) {
                break;
            }
            count++;
        }
        return ids.subList(0, count);
    }

    private MetaPage range(
            AccountId account,
            List<EmailId> ids,
            Function<List<EmailId>, Map<EmailId, byte[]>> byKey) {
        List<Map.Entry<EmailId, byte[]>> rows =
                database.scan(
                        ColumnFamily.META,
                        RowKeys.of(account.value(), ids.getFirst().value()),
                        RowKeys.of(account.value(), ids.getLast().value() + 1),
                        SIZE,
                        (key, value) -> Map.entry(new EmailId(RowKeys.number(key)), value));
        long octets = rows.stream().mapToLong(row -> row.getValue().length).sum();
        long end = octets < SIZE.octets() ? Long.MAX_VALUE : rows.getLast().getKey().value();
        List<EmailId> covered = ids.stream().takeWhile(id -> id.value() <= end).toList();
        Map<EmailId, byte[]> found = HashMap.newHashMap(covered.size());
        rows.forEach(row -> found.put(row.getKey(), row.getValue()));
        found.keySet().retainAll(Set.copyOf(covered));
        // Only a look-up by its key decides that a row does not exist.
        found.putAll(byKey.apply(covered.stream().filter(id -> !found.containsKey(id)).toList()));
        return MetaPage.read(account, covered, covered.size(), _ -> found);
    }
}
