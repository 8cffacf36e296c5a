package io.culver.node.feature.bucket.access;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.bucket.BucketPolicy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the buckets are this store's, keep what is written, and have this node's time.
 * Methods fail with {@link BucketException}.
 *
 * <p>A store that takes a bucket over cannot know whether it replaces the former owner, or is a
 * rehearsal. So it may write, but deletes only when the bucket has {@linkplain #sharedUntil long}
 * had no sign of another copy.
 */
final class BucketCheck {
    private static final Logger log = LoggerFactory.getLogger(BucketCheck.class);

    /** Reads of a mark that was just written: some servers show a change late. */
    private static final int READ_BACKS = 3;

    private static final Duration BETWEEN_READS = Duration.ofMillis(500);

    private final List<Bucket> buckets;
    private final ParcelRecords records;
    private final StoreCopy copy;
    private final Optional<String> place;
    private final Duration keep;
    private final Clock clock;
    private final RandomGenerator random;
    private final Pause pause;
    private volatile List<String> warnings = List.of();

    BucketCheck(
            List<Bucket> buckets,
            ParcelRecords records,
            StoreCopy copy,
            Optional<String> place,
            Duration keep,
            Clock clock,
            RandomGenerator random,
            Pause pause) {
        this.buckets = buckets;
        this.records = records;
        this.copy = copy;
        this.place = place;
        this.keep = keep;
        this.clock = clock;
        this.random = random;
        this.pause = pause;
    }

    /** How far a check goes. */
    enum Depth {
        /** Writes if a new token is due. */
        USUAL,
        /** Writes in any case. */
        WRITING,
        /** Also takes buckets over that are empty, or that another copy of the store has used. */
        ADOPTING
    }

    private record Marks(Bucket bucket, Optional<BucketMark> id, Optional<BucketMark> owner) {
        Stream<BucketMark> all() {
            return Stream.concat(id.stream(), owner.stream());
        }

        boolean isOfOther(Installation own) {
            return owner.filter(it -> !own.tokens().contains(it.number())).isPresent();
        }
    }

    /**
     * Marks are written after the record that knows them, and counted in it afterwards. So it is
     * read before and after them.
     */
    void run(Depth depth) {
        Optional<Installation> before = records.installation();
        List<Marks> found =
                buckets.stream()
                        .map(it ->
                                new Marks(it, read(it, BucketMark.ID), read(it, BucketMark.OWNER)))
                        .toList();
        if (before.isEmpty()
                && depth != Depth.ADOPTING
                && found.stream().allMatch(it -> it.all().findAny().isEmpty())
                && copy.since().isPresent()) {
            throw new BucketException(buckets.getFirst(), BucketFault.COPY);
        }
        Installation own = own(found);
        boolean isAdopting = depth == Depth.ADOPTING;
        int used =
                before.filter(it -> it.direction() != Installation.Direction.RETURNED)
                        .map(Installation::buckets)
                        .orElse(0);
        if (!isAdopting) {
            requireNoCopy(found, own);
        }
        Set<BucketMark> ids = new HashSet<>();
        for (int i = 0; i < found.size(); i++) {
            Marks marks = found.get(i);
            if (marks.id.isEmpty() && !isAdopting && i < used) {
                throw new BucketException(marks.bucket, BucketFault.EMPTY);
            }
            if (!ids.add(marks.id.orElseGet(() -> writeId(marks.bucket, own)))) {
                throw new BucketException(marks.bucket, BucketFault.TWICE);
            }
        }
        // A test system on a volume snapshot shows only by its shorter waiting times.
        boolean mayBeCopy = own.isCopy() || isElsewhere(own) || keep.compareTo(own.keep()) < 0;
        for (Marks marks : found) {
            if (marks.isOfOther(own) || (mayBeCopy && marks.id.isPresent())) {
                markShared(marks.bucket, own);
            }
        }
        renew(found, own, depth);
        askForPolicies();
    }

    /** Not every server announces its rules with each object. */
    private void askForPolicies() {
        Map<Bucket, BucketPolicy> policies = new LinkedHashMap<>();
        buckets.forEach(it -> policies.put(it, it.policy()));
        warnings =
                policies.entrySet().stream()
                        .flatMap(it ->
                                it.getValue().warnings().stream()
                                        .map(text -> "bucket " + it.getKey().name() + " " + text))
                        .toList();
        policies.forEach((bucket, policy) ->
                policy.fault()
                        .ifPresent(fault -> {
                            throw new BucketException(bucket, fault);
                        }));
    }

    /** What the servers have said at the last check that needs no pause. */
    List<String> warnings() {
        return warnings;
    }

    private Installation own(List<Marks> found) {
        Optional<Installation> stored = records.installation();
        for (Marks marks : found) {
            if (marks.all()
                    .anyMatch(it ->
                            !stored.map(Installation::id).equals(Optional.of(it.installation())))) {
                throw new BucketException(marks.bucket, BucketFault.FOREIGN);
            }
        }
        return stored.orElseGet(() ->
                records.install(
                        Installation.of(new UUID(random.nextLong(), random.nextLong()), keep)));
    }

    private void requireNoCopy(List<Marks> found, Installation own) {
        if (own.isCopy()) {
            throw new BucketException(buckets.getFirst(), BucketFault.COPY);
        }
        List<Bucket> taken =
                found.stream().filter(it -> it.isOfOther(own)).map(Marks::bucket).toList();
        if (!taken.isEmpty()) {
            taken.forEach(it -> keepShared(it, own));
            throw new BucketException(taken.getFirst(), BucketFault.COPY);
        }
    }

    /** Keeps the store that has taken the bucket from deleting, as long as this one runs. */
    private void keepShared(Bucket bucket, Installation own) {
        try {
            markShared(bucket, own);
        } catch (BucketException e) {
            log.atDebug().setCause(e).log("Bucket not marked as shared; the next check retries");
        }
    }

    /** A mark of the last hour will do, also another node's. */
    private void markShared(Bucket bucket, Installation own) {
        if (sharedUntil(bucket, ObjectLimits.TOKEN_INTERVAL).isPresent()) {
            return;
        }
        long now = clock.millis();
        var _ =
                write(
                        bucket,
                        BucketMark.SHARED,
                        new BucketMark(own.id(), now),
                        it -> it.number() > now - ObjectLimits.TOKEN_INTERVAL.toMillis());
    }

    /** The end of a wait that began at the last sign of another copy of the store, until then. */
    Optional<Instant> sharedUntil(Bucket bucket, Duration wait) {
        return read(bucket, BucketMark.SHARED)
                .map(it -> Instant.ofEpochMilli(it.number()).plus(wait))
                .filter(clock.instant()::isBefore);
    }

    /** Half of a token stands for the place of the store that has chosen it. */
    private long nextToken() {
        long token = random.nextLong();
        return place.map(it -> (long) it.hashCode() << Integer.SIZE | token >>> Integer.SIZE)
                .orElse(token);
    }

    /** Whether the store's files were copied or moved since its last token. */
    private boolean isElsewhere(Installation own) {
        return place.isPresent()
                && !own.tokens().isEmpty()
                && own.tokens().getLast() >> Integer.SIZE != place.get().hashCode();
    }

    /** Reads first: the first bucket may be this one, too. */
    private BucketMark writeId(Bucket bucket, Installation own) {
        return read(bucket, BucketMark.ID)
                .filter(it -> it.installation().equals(own.id()))
                .orElseGet(() ->
                        write(
                                bucket,
                                BucketMark.ID,
                                new BucketMark(own.id(), random.nextLong()),
                                it -> it.installation().equals(own.id())));
    }

    /**
     * A new token is chosen only when all buckets have the last, so the store never forgets theirs.
     */
    private void renew(List<Marks> found, Installation own, Depth depth) {
        Instant now = clock.instant();
        boolean haveLast =
                !own.tokens().isEmpty()
                        && found.stream()
                                .allMatch(it ->
                                        it.owner
                                                .map(BucketMark::number)
                                                .equals(Optional.of(own.tokens().getLast())));
        // At a new place, the store leaves the next token to an original that still runs.
        Duration interval = ObjectLimits.TOKEN_INTERVAL.multipliedBy(isElsewhere(own) ? 2 : 1);
        boolean isDue =
                depth != Depth.USUAL
                        || !own.keep().equals(keep)
                        || Duration.between(own.renewed(), now).abs().compareTo(interval) >= 0;
        if (!haveLast || isDue) {
            boolean isNew = haveLast || own.tokens().isEmpty() || depth == Depth.ADOPTING;
            long token = isNew ? nextToken() : own.tokens().getLast();
            if (isNew) {
                records.changeInstallation(it -> it.withToken(token, now, keep));
            }
            for (Bucket bucket : buckets) {
                var _ =
                        write(
                                bucket,
                                BucketMark.OWNER,
                                new BucketMark(own.id(), token),
                                it -> isSince(token, it.number()));
            }
        }
        if (own.buckets() != buckets.size() || own.isCopy()) {
            records.changeInstallation(it -> it.withBuckets(buckets.size()).asCopy(false));
        }
    }

    /** Whether a token is this one, or one that another node has chosen since. */
    private boolean isSince(long token, long found) {
        return found == token
                || records.installation().orElseThrow().tokens().stream()
                        .dropWhile(it -> it != token)
                        .anyMatch(it -> it == found);
    }

    private BucketMark write(
            Bucket bucket, String object, BucketMark mark, Predicate<BucketMark> isRight) {
        for (int attempt = 1; ; attempt++) {
            try {
                bucket.put(object, List.of(mark.octets()));
            } catch (BucketException e) {
                // Some servers take one write a second to a name. Another node's mark may do.
                if (e.fault() != BucketFault.BUSY || attempt == READ_BACKS) {
                    throw e;
                }
            }
            Optional<BucketMark> read = read(bucket, object).filter(isRight);
            if (read.isEmpty()) {
                pause.forAbout(BETWEEN_READS);
                read = read(bucket, object).filter(isRight);
            }
            if (read.isPresent()) {
                return read.get();
            }
            if (attempt == READ_BACKS) {
                throw new BucketException(bucket, BucketFault.FORGETS, object);
            }
        }
    }

    private Optional<BucketMark> read(Bucket bucket, String object) {
        Instant sent = clock.instant();
        return bucket.get(object, 0, BucketMark.LENGTH)
                .map(it -> {
                    if (it.time().isBefore(sent.minus(ObjectLimits.CLOCK_DIFFERENCE))
                            || it.time()
                                    .isAfter(clock.instant().plus(ObjectLimits.CLOCK_DIFFERENCE))) {
                        throw new BucketException(
                                bucket,
                                BucketFault.CLOCK,
                                "its time is "
                                        + it.time()
                                        + ", this node's "
                                        + sent.truncatedTo(ChronoUnit.SECONDS));
                    }
                    if (it.expires()) {
                        throw new BucketException(bucket, BucketFault.EXPIRY);
                    }
                    return BucketMark.parse(bucket, it.octets());
                });
    }

    /** Whether a bucket has this store's id, so that an object which it lacks is lost. */
    boolean isOwn(Bucket bucket) {
        Optional<UUID> id =
                bucket.get(BucketMark.ID, 0, BucketMark.LENGTH)
                        .map(it -> BucketMark.parse(bucket, it.octets()).installation());
        return id.isPresent() && id.equals(records.installation().map(Installation::id));
    }
}
