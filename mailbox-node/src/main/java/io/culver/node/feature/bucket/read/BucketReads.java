package io.culver.node.feature.bucket.read;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.work.Step;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.access.BucketWatch;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads ranges from whichever bucket has them, within a bound of memory. Thread-safe. */
final class BucketReads {
    private static final int KIBIBYTE = 1024;

    /** How long a read waits for the only one that a failing bucket gets. */
    private static final Duration TRIAL_WAIT = Duration.ofMillis(250);

    private final List<Source> sources;
    private final BucketWatch watch;

    /** Kibibytes that may be under way. */
    private final int room;

    private final Semaphore free;

    BucketReads(List<Bucket> buckets, BucketWatch watch, long octets) {
        this.sources = buckets.stream().map(it -> new Source(it)).toList();
        this.watch = watch;
        room = Math.toIntExact(octets / KIBIBYTE);
        free = new Semaphore(room, true);
    }

    /** The refusal for clients, who do not learn where the bucket is. */
    static MailException unavailable() {
        return new MailException(MailError.UNAVAILABLE, "Old mail cannot be read now");
    }

    /**
     * Empty if no bucket has the object. Fails with {@code UNAVAILABLE} if one does not answer and
     * no other has it.
     *
     * @param first the index of the bucket to begin with; may be beyond the last
     */
    Optional<Octets> read(Extent extent, int first) {
        int needed =
                Math.clamp(extent.length() / KIBIBYTE, room / ObjectLimits.READS_AT_ONCE, room);
        if (!acquire(free, needed, ObjectLimits.READ_TIME)) {
            throw unavailable();
        }
        try {
            boolean hasFailed = false;
            for (Source source : inOrder(first)) {
                try {
                    Optional<Octets> found = source.read(extent);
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
        } finally {
            free.release(needed);
        }
    }

    /** One that fails is last. */
    private List<Source> inOrder(int first) {
        List<Source> order = new ArrayList<>(sources);
        Collections.rotate(order, -first);
        return order.getFirst().isFailing() ? order.reversed() : order;
    }

    /** Gives the buckets their turns again if they have passed their check. */
    void afterCheck() {
        if (watch.isSound()) {
            sources.forEach(it -> it.failures.set(0));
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

    private static boolean acquire(Semaphore permits, int count, Duration patience) {
        try {
            return permits.tryAcquire(count, patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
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

        Source(Bucket bucket) {
            this.bucket = bucket;
        }

        boolean isFailing() {
            return failures.get() >= ObjectLimits.FAILED_READS;
        }

        Optional<Octets> read(Extent extent) {
            if (isFailing()) {
                if (!acquire(trial, 1, TRIAL_WAIT)) {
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

        private Optional<Octets> get(Extent extent) {
            try {
                Optional<Octets> found =
                        bucket.get(extent.object(), extent.start(), extent.length())
                                .map(Bucket.Download::octets);
                failures.set(0);
                return found;
            } catch (BucketException e) {
                failures.updateAndGet(it -> Math.min(it + 1, ObjectLimits.FAILED_READS));
                if (!Thread.currentThread().isInterrupted()) {
                    watch.readFailed(bucket, extent.object(), extent.start(), e);
                }
                throw e;
            }
        }
    }
}
