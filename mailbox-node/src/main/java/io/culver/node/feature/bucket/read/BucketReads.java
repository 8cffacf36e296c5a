package io.culver.node.feature.bucket.read;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.MailException;
import io.culver.model.Neighbour;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.access.BucketWatch;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.runtime.Race;
import io.culver.runtime.Waits;
import io.culver.runtime.probe.SecondRequests;
import io.culver.runtime.schedule.Step;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Reads ranges from whichever bucket has them, within a bound of memory. Thread-safe. */
final class BucketReads {
    /**
     * Instead of the index of a bucket: the one that has been faster, and the other one too if it
     * is late.
     */
    static final int FASTEST = -1;

    private static final int KIBIBYTE = 1024;

    /** A bucket that sends fewer octets a second is late. */
    private static final int PACE = 2 * 1024 * 1024;

    /** How long a read waits for the only one that a failing bucket gets. */
    private static final Duration TRIAL_WAIT = Duration.ofMillis(250);

    /** The first pause after a bucket has asked for fewer requests. It doubles each time. */
    private static final Duration BACK_OFF = Duration.ofMillis(100);

    private final List<Source> sources;
    private final BucketWatch watch;

    /** Kibibytes that may be under way. */
    private final int room;

    private final Semaphore free;
    private final Executor threads;
    private final SecondRequests budget = new SecondRequests();

    BucketReads(List<Bucket> buckets, BucketWatch watch, long octets, Executor threads) {
        this.threads = threads;
        this.sources = buckets.stream().map(it -> new Source(it)).toList();
        this.watch = watch;
        room = Math.toIntExact(octets / KIBIBYTE);
        free = new Semaphore(room, true);
    }

    /** The refusal for clients, who do not learn where the bucket is. */
    static MailException unavailable() {
        return Neighbour.BUCKET.failure();
    }

    /**
     * Empty if no bucket has the object. Fails with {@code UNAVAILABLE} if one does not answer and
     * no other has it.
     *
     * @param first {@link #FASTEST}, or the index of the bucket to begin with, which may be beyond
     *     the last
     */
    Optional<Octets> read(Extent extent, int first) {
        int needed =
                Math.clamp(extent.length() / KIBIBYTE, room / ObjectLimits.READS_AT_ONCE, room);
        if (!Waits.within(
                ObjectLimits.READ_TIME, (time, unit) -> free.tryAcquire(needed, time, unit))) {
            throw unavailable();
        }
        budget.countFirst();
        try {
            return new Read(extent, inOrder(first), needed).run(first == FASTEST);
        } finally {
            free.release(needed);
        }
    }

    /** One that fails is last. So is one that is slow, unless the caller asks for it. */
    private List<Source> inOrder(int first) {
        List<Source> order = new ArrayList<>(sources);
        Collections.rotate(order, -Math.max(0, first));
        boolean isSlow =
                first == FASTEST && order.getFirst().isSlow() && !order.getLast().isFailing();
        return isSlow || order.getFirst().isFailing() ? order.reversed() : order;
    }

    private record Found(Source source, Octets octets) {}

    /** The requests for one range. It has room for one of them. */
    private final class Read {
        private final Extent extent;
        private final Deque<Source> unasked;
        private final int needed;
        private final long end = System.nanoTime() + ObjectLimits.READ_TIME.toNanos();

        Read(Extent extent, List<Source> order, int needed) {
            this.extent = extent;
            this.unasked = new ArrayDeque<>(order);
            this.needed = needed;
        }

        Optional<Octets> run(boolean mayHedge) {
            boolean hasFailed = false;
            while (!unasked.isEmpty()) {
                try {
                    Optional<Octets> found = askNext(mayHedge);
                    if (found.isPresent()) {
                        return found;
                    }
                } catch (BucketException _) {
                    hasFailed = true; // the watch knows the cause
                }
            }
            if (hasFailed) {
                throw unavailable();
            }
            return Optional.empty();
        }

        /** Asks the next bucket, and the other one too if it is late. */
        private Optional<Octets> askNext(boolean mayHedge) {
            Source first = unasked.removeFirst();
            Duration transfer = Duration.ofSeconds(extent.length()).dividedBy(PACE);
            boolean isHedged = false;
            try (var race = new Race<Found>(threads)) {
                Future<?> firstRequest = race.begin(() -> ask(first));
                isHedged =
                        mayHedge
                                && !unasked.isEmpty()
                                && !race.endsWithin(SecondRequests.PATIENCE.plus(transfer))
                                && budget.trySpend()
                                && free.tryAcquire(needed);
                Source last = isHedged ? unasked.removeFirst() : first;
                if (isHedged) {
                    race.begin(() -> ask(last));
                }
                if (!race.endsWithin(Duration.ofNanos(end - System.nanoTime()))) {
                    throw trickles(firstRequest.isDone() ? last : first);
                }
                Optional<Found> found = race.result();
                if (found.isPresent()) {
                    Source winner = found.get().source();
                    Source awaited = firstRequest.isDone() ? winner : first;
                    awaited.count(awaited.equals(winner));
                }
                return found.map(Found::octets);
            } finally {
                free.release(isHedged ? needed : 0);
            }
        }

        private Optional<Found> ask(Source source) {
            return source.read(extent).map(it -> new Found(source, it));
        }

        /** A bucket that trickles fails here, as none of its own time limits ends. */
        private MailException trickles(Source source) {
            source.failed(
                    extent,
                    new BucketException(source.bucket, BucketFault.AWAY, "it sends too slowly"));
            return unavailable();
        }
    }

    /** Gives the buckets their turns again if they have passed their check. */
    void afterCheck() {
        if (watch.isSound()) {
            sources.forEach(Source::forgive);
        }
    }

    /** Whether there is room for reads that nobody waits for. */
    boolean isIdle() {
        return free.availablePermits() > room / 2
                && sources.stream().anyMatch(it -> !it.isFailing());
    }

    /**
     * Fails with {@code UNAVAILABLE} unless what the buckets lack is lost: an empty or wrong bucket
     * says nothing about it.
     */
    void requireOwnBuckets() {
        try {
            if (!Step.elsewhere(() -> sources.stream().allMatch(it -> watch.isOwn(it.bucket)))) {
                throw unavailable();
            }
        } catch (BucketException _) {
            throw unavailable();
        }
    }

    /**
     * A bucket. While it fails it gets one request at a time, so that the others need not wait for
     * it.
     */
    private final class Source {
        private final Bucket bucket;
        private final AtomicInteger failures = new AtomicInteger();
        private final Semaphore trial = new Semaphore(1);

        /** Reads in a row in which the other bucket was asked later, and has answered first. */
        private final AtomicInteger lostRaces = new AtomicInteger();

        Source(Bucket bucket) {
            this.bucket = bucket;
        }

        boolean isFailing() {
            return failures.get() >= ObjectLimits.FAILED_READS;
        }

        boolean isSlow() {
            return lostRaces.get() >= ObjectLimits.FAILED_READS;
        }

        void count(boolean wasFirst) {
            if (wasFirst) {
                lostRaces.set(0);
            } else if (lostRaces.incrementAndGet() >= ObjectLimits.FAILED_READS) {
                watch.readSlowly(bucket);
            }
        }

        /** One more lost race makes a slow bucket the last again. */
        void forgive() {
            failures.set(0);
            lostRaces.updateAndGet(it -> Math.min(it, ObjectLimits.FAILED_READS - 1));
        }

        void failed(Extent extent, BucketException cause) {
            failures.updateAndGet(it -> Math.min(it + 1, ObjectLimits.FAILED_READS));
            watch.readFailed(bucket, extent.object(), extent.start(), cause);
        }

        Optional<Octets> read(Extent extent) {
            if (isFailing()) {
                if (!Waits.within(TRIAL_WAIT, trial::tryAcquire)) {
                    throw new BucketException(bucket, BucketFault.AWAY);
                }
                try {
                    if (isFailing()) {
                        return get(extent);
                    }
                } finally {
                    trial.release();
                }
            }
            return get(extent);
        }

        /**
         * A busy bucket answers, so it does not count as failing before the time for the read is
         * over.
         */
        private Optional<Octets> getPatiently(Extent extent) {
            for (Duration pause = BACK_OFF; ; pause = pause.multipliedBy(2)) {
                try {
                    return bucket.get(extent.object(), extent.start(), extent.length())
                            .map(Bucket.Download::octets);
                } catch (BucketException e) {
                    if (e.fault() != BucketFault.BUSY
                            || Thread.currentThread().isInterrupted()
                            || pause.multipliedBy(2).compareTo(ObjectLimits.READ_TIME) > 0) {
                        throw e;
                    }
                }
                LockSupport.parkNanos(pause.toNanos());
            }
        }

        private Optional<Octets> get(Extent extent) {
            try {
                Optional<Octets> found = getPatiently(extent);
                failures.set(0);
                return found;
            } catch (BucketException e) {
                if (!Thread.currentThread().isInterrupted()) {
                    failed(extent, e);
                }
                throw e;
            }
        }
    }
}
