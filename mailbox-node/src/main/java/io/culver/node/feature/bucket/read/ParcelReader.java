package io.culver.node.feature.bucket.read;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.PackedMessage;
import io.culver.storage.codec.SealingKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * Reads and decrypts chunks of installed parcels. Retries with fresh labels, and with the other
 * bucket. Thread-safe.
 */
final class ParcelReader {
    private final ObjectEnvironment environment;
    private final KnownLabels labels;
    private final BucketReads reads;
    private final Ranges ranges;
    private final ReadAhead ahead;

    ParcelReader(
            ObjectEnvironment environment,
            KnownLabels labels,
            BucketReads reads,
            Ranges ranges,
            ReadAhead ahead) {
        this.environment = environment;
        this.labels = labels;
        this.reads = reads;
        this.ranges = ranges;
        this.ahead = ahead;
    }

    /**
     * The outcome for some chunks. Those of messages that are no longer in a parcel are in neither
     * part.
     *
     * @param lost the messages that a label names, and no bucket has intact
     */
    record Result(Map<EmailId, Octets> found, Set<EmailId> lost) {}

    /**
     * Fails with {@code UNAVAILABLE} if the buckets cannot be used.
     *
     * @param wanted at most one chunk of each message, or only metas
     */
    Result read(AccountId account, List<Chunk> wanted) {
        Map<EmailId, Octets> found = HashMap.newHashMap(wanted.size());
        Instant end = Clocks.monotonic(environment.clock()).instant().plus(ObjectLimits.RETRY_TIME);
        List<Chunk> rest = wanted;
        boolean isAway = false;
        for (int attempt = 0; attempt < ObjectLimits.READ_ATTEMPTS && !rest.isEmpty(); attempt++) {
            if (isAway && Clocks.monotonic(environment.clock()).instant().isAfter(end)) {
                break;
            }
            Optional<SealingKey> key =
                    attempt == 0 ? labels.key(account) : labels.freshKey(account);
            // Later attempts name their bucket: mail counts as lost only after each was read.
            int bucket = attempt == 0 ? BucketReads.FASTEST : attempt / 2;
            Map<Extent, Ranges.Range> covering =
                    ranges.cover(rest.stream().map(Chunk::extent).toList(), bucket);
            if (attempt == 0 && rest.getFirst().index() != PackedMessage.META) {
                ahead.follow(account, rest);
            }
            isAway = !take(rest, covering, key, found);
            rest =
                    relocated(
                            account,
                            rest.stream().filter(it -> !found.containsKey(it.email())).toList());
            if (attempt == 1 && !isAway) {
                doubt(account, rest);
            }
        }
        if (!rest.isEmpty()) {
            if (isAway) {
                throw BucketReads.unavailable();
            }
            reads.requireOwnBuckets();
        }
        return new Result(found, rest.stream().map(Chunk::email).collect(Collectors.toSet()));
    }

    /** Returns whether all requests were answered. */
    private boolean take(
            List<Chunk> chunks,
            Map<Extent, Ranges.Range> covering,
            Optional<SealingKey> key,
            Map<EmailId, Octets> found) {
        try {
            for (Chunk chunk : chunks) {
                Ranges.Range range = Objects.requireNonNull(covering.get(chunk.extent()));
                range.await()
                        .flatMap(read ->
                                key.flatMap(it ->
                                        chunk.location()
                                                .open(
                                                        it,
                                                        chunk.index(),
                                                        read,
                                                        range.extent().start())))
                        .ifPresentOrElse(
                                it -> found.put(chunk.email(), it), () -> ranges.drop(range));
            }
            return true;
        } catch (MailException _) {
            covering.values().stream()
                    .filter(it -> it.read().state() != Future.State.SUCCESS)
                    .forEach(ranges::drop);
            return false;
        }
    }

    /** The chunks as the present labels have them: a parcel may have been replaced. */
    private List<Chunk> relocated(AccountId account, List<Chunk> chunks) {
        Map<Long, Label> fresh = new HashMap<>();
        return chunks.stream()
                .flatMap(chunk ->
                        fresh
                                .computeIfAbsent(
                                        Label.partition(chunk.email()),
                                        it -> labels.fresh(account, it))
                                .locate(account, chunk.email())
                                .filter(it -> chunk.index() < it.message().chunks())
                                .map(it -> new Chunk(it, chunk.index(), chunk.isAlone()))
                                .stream())
                .toList();
    }

    /**
     * Has parcels written again that the first bucket does not return intact. Otherwise the second
     * would hide that.
     */
    private void doubt(AccountId account, List<Chunk> chunks) {
        if (environment.buckets().size() > 1 && environment.watch().isSound()) {
            Map<UUID, Long> parcels = new HashMap<>();
            chunks.forEach(
                    it -> parcels.put(it.location().parcel().id(), Label.partition(it.email())));
            parcels.forEach((id, partition) ->
                    environment.records().changeLabel(account, partition, it -> it.doubting(id)));
        }
    }
}
