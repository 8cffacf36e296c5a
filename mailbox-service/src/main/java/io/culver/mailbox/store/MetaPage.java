package io.culver.mailbox.store;

import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The metas of the requested ids, or of only the first ones if the metas are large.
 *
 * @param found the metas that exist
 * @param damaged ids whose meta is damaged
 * @param covered number of ids, from the first on, that this page covers; at least one
 */
public record MetaPage(Map<EmailId, StoredMeta> found, Set<EmailId> damaged, int covered) {
    public MetaPage {
        found = Map.copyOf(found);
        damaged = Set.copyOf(damaged);
    }

    /**
     * Reads metas in batches, until all are read or they exceed {@link
     * MailboxLimits#META_PAGE_OCTETS}. Usual metas have about 4 KB, those of hostile messages far
     * more.
     *
     * @param batch number of ids per read
     */
    public static MetaPage read(
            AccountId account,
            List<EmailId> ids,
            int batch,
            Function<List<EmailId>, Map<EmailId, byte[]>> rows) {
        List<Source> only = List.of(Source.whole(account, rows));
        return read(ids, batch, only, only);
    }

    /**
     * The same for a store with slim metas. A meta is written in its new form before the other is
     * deleted, so a reader who has missed both finds it at the second attempt.
     */
    public static MetaPage read(
            AccountId account,
            List<EmailId> ids,
            int batch,
            Function<List<EmailId>, Map<EmailId, byte[]>> wholeRows,
            Function<List<EmailId>, Map<EmailId, byte[]>> slimRows) {
        Source whole = Source.whole(account, wholeRows);
        var slim = new Source(slimRows, (id, row) -> StoredMeta.openSlim(account, id, row));
        return read(ids, batch, List.of(whole, slim, whole), List.of(slim, whole, slim));
    }

    /**
     * Neighbours are of the same age, so a batch begins where the last meta before it was found.
     */
    private static MetaPage read(
            List<EmailId> ids, int batch, List<Source> usual, List<Source> afterSlim) {
        Map<EmailId, StoredMeta> found = HashMap.newHashMap(ids.size());
        Set<EmailId> damaged = new HashSet<>();
        int covered = 0;
        long octets = 0;
        while (covered < ids.size() && octets < MailboxLimits.META_PAGE_OCTETS) {
            StoredMeta last = covered == 0 ? null : found.get(ids.get(covered - 1));
            List<Source> sources = last != null && last.isSlim() ? afterSlim : usual;
            List<EmailId> missing = ids.subList(covered, Math.min(covered + batch, ids.size()));
            covered += missing.size();
            for (Source source : sources) {
                Map<EmailId, byte[]> rows = source.rows.apply(missing);
                for (var row : rows.entrySet()) {
                    try {
                        found.put(row.getKey(), source.opener.apply(row.getKey(), row.getValue()));
                    } catch (MailException _) {
                        damaged.add(row.getKey());
                    }
                    octets += row.getValue().length;
                }
                missing = missing.stream().filter(it -> !rows.containsKey(it)).toList();
                if (missing.isEmpty()) {
                    break;
                }
            }
        }
        return new MetaPage(found, damaged, covered);
    }

    private record Source(
            Function<List<EmailId>, Map<EmailId, byte[]>> rows,
            BiFunction<EmailId, byte[], StoredMeta> opener) {
        static Source whole(AccountId account, Function<List<EmailId>, Map<EmailId, byte[]>> rows) {
            return new Source(rows, (id, row) -> StoredMeta.open(account, id, row));
        }
    }
}
