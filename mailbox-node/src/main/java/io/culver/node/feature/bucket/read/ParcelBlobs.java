package io.culver.node.feature.bucket.read;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.store.BlobStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Optionals;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.Parcel;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The octets of messages, from the store's rows or else from parcels. New mail costs what it costs
 * without a bucket: labels are read first only for accounts that have just read old mail.
 */
public final class ParcelBlobs implements BlobStore {
    /**
     * Rows are deleted after a label is installed, and a label is deleted after rows have returned.
     * So each is looked for again.
     */
    private static final int SEARCHES = 2;

    private final BlobStore rows;
    private final KnownLabels labels;
    private final BiFunction<AccountId, List<Chunk>, ParcelReader.Result> reader;
    private final ReadAhead ahead;

    ParcelBlobs(
            BlobStore rows,
            KnownLabels labels,
            BiFunction<AccountId, List<Chunk>, ParcelReader.Result> reader,
            ReadAhead ahead) {
        this.rows = rows;
        this.labels = labels;
        this.reader = reader;
        this.ahead = ahead;
    }

    @Override
    public Octets get(AccountId account, EmailId email, BlobId blob, int chunk) {
        var search = new Search(account, Set.of(email), chunk, false);
        Octets found =
                search.run(_ ->
                                row(account, blob, chunk)
                                        .map(it -> Map.of(email, it))
                                        .orElse(Map.of()))
                        .get(email);
        if (found == null) {
            throw new MailException(MailError.NO_SUCH_MESSAGE, "The message no longer exists");
        }
        return found;
    }

    private Optional<Octets> row(AccountId account, BlobId blob, int chunk) {
        return Optionals.unless(MailError.NO_SUCH_MESSAGE, () -> rows.get(account, blob, chunk));
    }

    /** A single message that the buckets have lost fails with {@code CORRUPTION}. */
    @Override
    public Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> messages) {
        Map<EmailId, Octets> found =
                new Search(account, messages.keySet(), 0, true)
                        .run(emails -> firstRows(account, messages, emails));
        Map<BlobId, Octets> chunks = HashMap.newHashMap(found.size());
        found.forEach((email, chunk) ->
                chunks.put(Objects.requireNonNull(messages.get(email)).id(), chunk));
        return chunks;
    }

    private Map<EmailId, Octets> firstRows(
            AccountId account, Map<EmailId, Blob> messages, Set<EmailId> emails) {
        Map<EmailId, Blob> some = new LinkedHashMap<>(messages);
        some.keySet().retainAll(emails);
        Map<BlobId, Octets> chunks = rows.beginnings(account, some);
        Map<EmailId, Octets> found = HashMap.newHashMap(chunks.size());
        some.forEach((email, blob) ->
                Optional.ofNullable(chunks.get(blob.id())).ifPresent(it -> found.put(email, it)));
        return found;
    }

    /** Looks for the same chunk of some messages. */
    private final class Search {
        private final AccountId account;
        private final int chunk;
        private final boolean isAlone;
        private final int count;
        private final Set<EmailId> missing;
        private final Set<EmailId> lost = new HashSet<>();
        private final Map<EmailId, Octets> found = new HashMap<>();

        /** Set if the buckets have failed. The rows may still have everything. */
        private Optional<MailException> failure = Optional.empty();

        Search(AccountId account, Set<EmailId> emails, int chunk, boolean isAlone) {
            this.account = account;
            this.chunk = chunk;
            this.isAlone = isAlone;
            count = emails.size();
            missing = new LinkedHashSet<>(emails);
        }

        Map<EmailId, Octets> run(Function<Set<EmailId>, Map<EmailId, Octets>> inRows) {
            if (ahead.isActive(account)) {
                inParcels(it -> labels.label(account, it), Parcel.Stage::mayLackRows);
            }
            for (int i = 0; i < SEARCHES && !missing.isEmpty(); i++) {
                take(inRows.apply(missing));
                if (!missing.isEmpty() && failure.isEmpty()) {
                    inParcels(it -> labels.fresh(account, it), _ -> true);
                }
            }
            if (!missing.isEmpty() && failure.isPresent()) {
                throw failure.get();
            }
            if (count == 1 && !Collections.disjoint(missing, lost)) {
                throw new MailException(
                        MailError.CORRUPTION, "The stored message is lost or damaged");
            }
            return found;
        }

        private void inParcels(Function<Long, Label> label, Predicate<Parcel.Stage> isWanted) {
            try {
                Map<Long, Label> known = new HashMap<>();
                List<Chunk> wanted =
                        missing.stream()
                                .filter(it -> !lost.contains(it))
                                .flatMap(it ->
                                        known
                                                .computeIfAbsent(Label.partition(it), label)
                                                .locate(account, it)
                                                .stream())
                                .filter(it ->
                                        isWanted.test(it.parcel().stage())
                                                && chunk < it.message().chunks())
                                .map(it -> new Chunk(it, chunk, isAlone))
                                .toList();
                if (!wanted.isEmpty()) {
                    ParcelReader.Result result = reader.apply(account, wanted);
                    take(result.found());
                    lost.addAll(result.lost());
                }
            } catch (MailException e) {
                // A damaged label fails when its messages are read alone.
                failure =
                        Optional.of(e).filter(_ -> count == 1 || e.error() != MailError.CORRUPTION);
            }
        }

        private void take(Map<EmailId, Octets> chunks) {
            found.putAll(chunks);
            missing.removeAll(chunks.keySet());
        }
    }

    @Override
    public BlobStore uncached() {
        return new ParcelBlobs(rows.uncached(), labels, reader, ahead);
    }

    @Override
    public BlobStore withoutBuckets() {
        return new ParcelBlobs(
                rows,
                labels,
                (_, _) -> {
                    throw BucketReads.unavailable();
                },
                ahead);
    }

    @Override
    public boolean compresses(int octets) {
        return rows.compresses(octets);
    }

    @Override
    public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
        rows.putUnencrypted(blob, chunk, octets);
    }

    @Override
    public Octets getUnencrypted(BlobId blob, int chunk) {
        return rows.getUnencrypted(blob, chunk);
    }

    @Override
    public void put(AccountId account, BlobId blob, int chunk, Octets octets) {
        rows.put(account, blob, chunk, octets);
    }

    @Override
    public Octets get(AccountId account, BlobId blob, int chunk) {
        return rows.get(account, blob, chunk);
    }

    @Override
    public void delete(BlobId blob, int chunks) {
        rows.delete(blob, chunks);
    }

    @Override
    public void deleteOctets(AccountId account, Map<EmailId, Blob> messages) {
        rows.deleteOctets(account, messages);
    }

    @Override
    public void deleteBesideMetas(AccountId account, Collection<EmailId> messages) {
        rows.deleteBesideMetas(account, messages);
    }
}
