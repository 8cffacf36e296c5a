package io.culver.node.feature.bucket.move;

import io.culver.node.frame.walk.job.News;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Counts what a round or a command has done. Thread-safe. */
public final class Tally {
    private final Map<Kind, AtomicLong> counts = new EnumMap<>(Kind.class);
    private final MeterRegistry meters;
    private final AtomicReference<Instant> waiting = new AtomicReference<>(Instant.MAX);

    /** What can happen to a message. */
    public enum Kind {
        WRITTEN,
        INSTALLED,
        /** Its rows were deleted. */
        FREED,
        RETURNED,
        /** It is damaged, or there is no room for it in its label. */
        SKIPPED
    }

    public Tally(MeterRegistry meters) {
        this.meters = meters;
        Stream.of(Kind.values()).forEach(it -> counts.put(it, new AtomicLong()));
    }

    void add(Kind kind, long messages) {
        counter(kind).addAndGet(messages);
        meters.counter(
                        "culver_objects_messages_total",
                        "step",
                        kind.name().toLowerCase(Locale.ROOT))
                .increment((double) messages);
    }

    public long count(Kind kind) {
        return counter(kind).get();
    }

    private AtomicLong counter(Kind kind) {
        return Objects.requireNonNull(counts.get(kind));
    }

    /** Notes a step that was begun, and can continue at this time. */
    void waitsUntil(Instant time) {
        waiting.accumulateAndGet(time, (one, other) -> one.isBefore(other) ? one : other);
    }

    /** The earliest such time; empty if nothing waits. */
    public Optional<Instant> waiting() {
        return Optional.of(waiting.get()).filter(it -> !it.equals(Instant.MAX));
    }

    /** Forgets what the last pass has left. */
    void beginPass() {
        waiting.set(Instant.MAX);
        counter(Kind.SKIPPED).set(0);
    }

    /**
     * For another node: a count for each kind, and the millisecond until which a step waits, or 0.
     */
    News toNews() {
        return News.counted(
                LongStream.concat(
                                Stream.of(Kind.values()).mapToLong(this::count),
                                LongStream.of(
                                        waiting().map(it -> it.toEpochMilli() + 1).orElse(0L)))
                        .toArray());
    }

    /** Adds what another node has done, and has counted in its own metrics. */
    void merge(News news) {
        int index = 0;
        for (Kind kind : Kind.values()) {
            counter(kind).addAndGet(news.count(index++));
        }
        if (news.count(index) > 0) {
            waitsUntil(Instant.ofEpochMilli(news.count(index)));
        }
    }
}
