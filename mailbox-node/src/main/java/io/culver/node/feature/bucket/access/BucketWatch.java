package io.culver.node.feature.bucket.access;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.time.Clocks;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows whether the buckets may be changed, and raises the alarm if not. Thread-safe. */
public final class BucketWatch {
    private static final Logger log = LoggerFactory.getLogger(BucketWatch.class);

    private final BucketCheck check;
    private final Clock clock;
    private final Duration remembered;
    private final ReentrantLock checking = new ReentrantLock();

    private volatile boolean isChecked;

    /** What the last check has found. */
    private volatile Optional<BucketException> fault = Optional.empty();

    /** What a check does not notice, such as a bucket that has room for small objects only. */
    private volatile Optional<Failure> failure = Optional.empty();

    private record Failure(BucketException cause, Instant until) {}

    /** The last read of mail that has failed. It is repeated until it succeeds. */
    private volatile Optional<Unread> unread = Optional.empty();

    private record Unread(Bucket bucket, String object, long offset, BucketException cause) {}

    /** Until when each bucket counts as slow, by its name. */
    private final Map<String, Instant> slowUntil = new ConcurrentHashMap<>();

    /**
     * @param round the time after which failed work is tried again
     */
    BucketWatch(BucketCheck check, Clock clock, Duration round, MeterRegistry meters) {
        this.check = check;
        this.clock = Clocks.monotonic(clock);
        this.remembered = round.multipliedBy(2).plus(ObjectLimits.CHECK_INTERVAL);
        for (BucketFault kind : BucketFault.values()) {
            Gauge.builder(
                            "culver_objects_paused",
                            this,
                            it ->
                                    it.trouble().filter(found -> found.fault() == kind).isPresent()
                                            ? 1
                                            : 0)
                    .tag("cause", kind.name().toLowerCase(Locale.ROOT))
                    .strongReference(true)
                    .register(meters);
        }
    }

    /** Checks the buckets. Fails with {@link BucketException}, or if the store does. */
    public void check() {
        run(BucketCheck.Depth.USUAL);
    }

    /** The same, with a write to each. */
    public void checkWriting() {
        run(BucketCheck.Depth.WRITING);
    }

    /** Takes over buckets that are empty, or that another copy of this store has used. */
    public void adopt() {
        run(BucketCheck.Depth.ADOPTING);
    }

    /**
     * Checks the buckets before a deletion: that confirms the clock, and that this store is their
     * owner. Returns false if another copy of the store may still need the objects of this bucket.
     *
     * @param wait how long there must have been no sign of one
     */
    public boolean mayDeleteFrom(Bucket bucket, Duration wait) {
        check();
        return check.sharedUntil(bucket, wait).isEmpty();
    }

    /** Until when nothing is collected in a bucket, for another copy of the store. */
    public Optional<Instant> sharedUntil(Bucket bucket) {
        return check.sharedUntil(bucket, ObjectLimits.OTHER_COPY);
    }

    private void run(BucketCheck.Depth depth) {
        checking.lock();
        List<String> warned = warnings();
        try {
            check.run(depth);
            if (fault.isPresent()) {
                log.atInfo().log("Buckets can be used again");
            }
            fault = Optional.empty();
            isChecked = true;
        } catch (BucketException e) {
            logIfNew(e);
            fault = Optional.of(e);
            throw e;
        } finally {
            warnings().stream()
                    .filter(it -> !warned.contains(it))
                    .forEach(it ->
                            log.atWarn().addKeyValue("cause", it).log("Bucket needs attention"));
            checking.unlock();
        }
        readAgain();
    }

    /** Raises the alarm until this object can be read: the checks read only small ones. */
    public void readFailed(Bucket bucket, String object, long offset, BucketException cause) {
        if (unread.filter(it -> it.cause.fault() == cause.fault()).isEmpty()) {
            log.atError()
                    .addKeyValue("cause", cause.getMessage())
                    .addKeyValue("object", object)
                    .log("Old mail cannot be read");
        }
        unread = Optional.of(new Unread(bucket, object, offset, cause));
    }

    /**
     * Notes that the other bucket keeps answering sooner. After the next check, reads try this one
     * again.
     */
    public void readSlowly(Bucket bucket) {
        if (!slow().contains(bucket.name())) {
            log.atWarn()
                    .addKeyValue("bucket", bucket.name())
                    .log("Bucket is slow; old mail is read from the other one");
        }
        slowUntil.put(
                bucket.name(), clock.instant().plus(ObjectLimits.CHECK_INTERVAL.multipliedBy(2)));
    }

    /** The names of the buckets that have been slow lately. */
    public List<String> slow() {
        slowUntil.values().removeIf(clock.instant()::isAfter);
        return slowUntil.keySet().stream().sorted().toList();
    }

    private void readAgain() {
        unread.ifPresent(it -> {
            try {
                var _ = it.bucket.get(it.object, it.offset, 1);
                unread = unread.filter(last -> !last.equals(it));
            } catch (BucketException e) {
                readFailed(it.bucket, it.object, it.offset, e);
            }
        });
    }

    /** Fails while a read of mail that has failed still does. */
    public void requireReadable() {
        readAgain();
        unread.ifPresent(it -> {
            throw it.cause;
        });
    }

    /** What operators should know of the buckets, though they can be used. */
    public List<String> warnings() {
        return check.warnings();
    }

    private void logIfNew(BucketException e) {
        if (trouble().filter(it -> it.fault() == e.fault()).isEmpty()) {
            log.atError()
                    .addKeyValue("cause", e.getMessage())
                    .log("Moving mail to the bucket is paused");
        }
    }

    /** Whether the last check has passed. */
    public boolean isSound() {
        return isChecked && fault.isEmpty();
    }

    /** Fails as the last check did. */
    public void requireSound() {
        Optional<BucketException> found = fault;
        if (found.isPresent()) {
            throw found.get();
        }
        if (!isChecked) {
            check();
        }
    }

    /**
     * Raises the alarm for work that has failed, until {@link #succeeded} or it is no longer tried.
     */
    public void failed(BucketException cause) {
        if (!fault.equals(Optional.of(cause))) {
            logIfNew(cause);
            failure = Optional.of(new Failure(cause, clock.instant().plus(remembered)));
        }
    }

    /** Ends the alarm for failed work. */
    public void succeeded() {
        failure = Optional.empty();
    }

    /** The cause of the alarm. */
    public Optional<BucketException> trouble() {
        return fault.or(() -> unread.map(Unread::cause))
                .or(() ->
                        failure.filter(it -> it.until.isAfter(clock.instant()))
                                .map(Failure::cause));
    }

    /** Whether a bucket has this store's id now. Fails with {@link BucketException}. */
    public boolean isOwn(Bucket bucket) {
        return check.isOwn(bucket);
    }
}
