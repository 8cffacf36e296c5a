package io.culver.node.feature.bucket.read;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/**
 * The ranges of objects that are being read or were just read, still encrypted. The oldest are
 * dropped first: a cache that prefers frequent entries would drop those that were read ahead.
 * Thread-safe.
 */
final class Ranges {
    /** Heap overhead of a range. */
    private static final int OVERHEAD = 400;

    private static final Comparator<Extent> ORDER =
            Comparator.comparing(Extent::object).thenComparingLong(Extent::start);

    private final BucketReads reads;
    private final Executor threads;
    private final Clock clock;
    private final long octetsMax;

    private final NavigableMap<Extent, Range> byPlace = new TreeMap<>(ORDER);
    private final Set<Range> oldestFirst = new LinkedHashSet<>();
    private long octets;

    Ranges(BucketReads reads, Executor threads, Clock clock, long octetsMax) {
        this.reads = reads;
        this.threads = threads;
        this.clock = Clocks.neverBack(clock);
        this.octetsMax = octetsMax;
    }

    /** One request. */
    record Range(Extent extent, Instant since, FutureTask<Optional<Octets>> read) {
        /** Waits, and returns the same as {@link BucketReads#read}. */
        Optional<Octets> await() {
            return read.isDone() ? result() : Step.elsewhere(this::result);
        }

        private Optional<Octets> result() {
            if (!Parallel.endsWithin(read, ObjectLimits.READ_TIME)) {
                throw BucketReads.unavailable();
            }
            return Parallel.await(read);
        }
    }

    /**
     * Returns a range that contains each extent. Begins to read those that are missing, with one
     * request for neighbours.
     *
     * @param bucket the one that is asked first, as {@link BucketReads#read} takes it
     */
    @CanIgnoreReturnValue
    Map<Extent, Range> cover(Collection<Extent> wanted, int bucket) {
        List<Range> begun = new ArrayList<>();
        Map<Extent, Range> covering = cover(wanted, bucket, begun);
        begun.forEach(it -> Parallel.start(threads, it.read));
        return covering;
    }

    private synchronized Map<Extent, Range> cover(
            Collection<Extent> wanted, int bucket, List<Range> begun) {
        Map<Extent, Range> covering = new HashMap<>();
        List<Extent> missing = new ArrayList<>();
        for (Extent extent : wanted) {
            Map.Entry<Extent, Range> before = byPlace.floorEntry(extent);
            if (before != null && before.getValue().extent.contains(extent)) {
                covering.put(extent, before.getValue());
            } else {
                missing.add(extent);
            }
        }
        missing.sort(ORDER);
        for (int first = 0; first < missing.size(); ) {
            Extent joined = missing.get(first);
            int end = first + 1;
            for (; end < missing.size() && isNeighbour(joined, missing.get(end)); end++) {
                joined =
                        new Extent(
                                joined.object(),
                                joined.start(),
                                Math.max(joined.end(), missing.get(end).end()));
            }
            Range range = add(joined, bucket);
            begun.add(range);
            missing.subList(first, end).forEach(it -> covering.put(it, range));
            first = end;
        }
        trim();
        return covering;
    }

    private static boolean isNeighbour(Extent joined, Extent next) {
        return next.object().equals(joined.object())
                && next.start() - joined.end() <= ObjectLimits.GAP_OCTETS
                && next.end() - joined.start() <= ObjectLimits.REQUEST_OCTETS;
    }

    private Range add(Extent extent, int bucket) {
        var range =
                new Range(
                        extent,
                        clock.instant(),
                        new FutureTask<>(() -> reads.read(extent, bucket)));
        Optional.ofNullable(byPlace.get(extent)).ifPresent(this::drop);
        byPlace.put(extent, range);
        oldestFirst.add(range);
        octets += extent.length() + OVERHEAD;
        return range;
    }

    /** Forgets a range, so that it is read again. */
    synchronized void drop(Range range) {
        if (oldestFirst.remove(range)) {
            byPlace.remove(range.extent);
            octets -= range.extent.length() + OVERHEAD;
        }
    }

    /** Drops what is too much or too old. */
    synchronized void trim() {
        Instant oldest = clock.instant().minus(ObjectLimits.CACHED);
        while (!oldestFirst.isEmpty()) {
            Range first = oldestFirst.iterator().next();
            if (octets <= octetsMax && first.since.isAfter(oldest)) {
                return;
            }
            drop(first);
        }
    }
}
