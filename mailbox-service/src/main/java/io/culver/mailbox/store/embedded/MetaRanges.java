package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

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

    /** If a range lacks more rows, all are read in another way. */
    private static final int MISSING_MAX = 32;

    /** Encrypted rows are compressed, so a range of them can grow far beyond a page. */
    private static final int DECRYPTED_AT_ONCE = 32;

    private final Database database;
    private final ColumnFamily family;
    private final LongFunction<byte[]> key;
    private final UnaryOperator<Map<EmailId, byte[]>> decryption;

    /**
     * @param key of the row with an email id, with which it ends
     */
    MetaRanges(
            Database database,
            ColumnFamily family,
            LongFunction<byte[]> key,
            UnaryOperator<Map<EmailId, byte[]>> decryption) {
        this.decryption = decryption;
        this.database = database;
        this.family = family;
        this.key = key;
    }

    /**
     * Reads the first of these ids. Returns empty if they are not close to each other, many rows
     * are missing, or one is damaged; then each must be read by its key.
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
            return range(account, close, byKey).filter(it -> it.damaged().isEmpty());
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Optional.empty();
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

    private Optional<MetaPage> range(
            AccountId account,
            List<EmailId> ids,
            Function<List<EmailId>, Map<EmailId, byte[]>> byKey) {
        List<Map.Entry<EmailId, byte[]>> rows =
                database.scan(
                        family,
                        key.apply(ids.getFirst().value()),
                        key.apply(ids.getLast().value() + 1),
                        SIZE,
                        (row, value) -> Map.entry(email(row), value));
        long octets = rows.stream().mapToLong(row -> row.getValue().length).sum();
        long end = octets < SIZE.octets() ? Long.MAX_VALUE : rows.getLast().getKey().value();
        List<EmailId> covered = ids.stream().takeWhile(id -> id.value() <= end).toList();
        Map<EmailId, byte[]> found = HashMap.newHashMap(covered.size());
        rows.forEach(row -> found.put(row.getKey(), row.getValue()));
        List<EmailId> missing = covered.stream().filter(id -> !found.containsKey(id)).toList();
        if (missing.size() > MISSING_MAX) {
            return Optional.empty();
        }
        if (found.size() + missing.size() > covered.size()) {
            found.keySet().retainAll(Set.copyOf(covered));
        }
        found.putAll(byKey.apply(missing)); // only this decides that a row does not exist
        return Optional.of(
                StoreCipher.mayBeEncrypted(found.values())
                        ? MetaPage.read(
                                account, covered, DECRYPTED_AT_ONCE, some -> decrypted(found, some))
                        : MetaPage.read(account, covered, covered.size(), _ -> found));
    }

    private Map<EmailId, byte[]> decrypted(Map<EmailId, byte[]> rows, List<EmailId> ids) {
        return decryption.apply(
                ids.stream()
                        .filter(rows::containsKey)
                        .collect(Collectors.toMap(id -> id, rows::get)));
    }

    private static EmailId email(byte[] key) {
        return new EmailId(ByteBuffer.wrap(key).getLong(key.length - Long.BYTES));
    }
}
