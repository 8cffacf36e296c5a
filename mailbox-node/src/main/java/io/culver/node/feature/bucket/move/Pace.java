package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.work.Step;
import io.culver.model.time.Clocks;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;

/** Bounds the rate and the memory of a node's moving. Thread-safe. */
final class Pace {
    /** Shorter pauses are saved up. */
    private static final Duration LEAST_PAUSE = Duration.ofMillis(2);

    private final ObjectEnvironment environment;
    private final Semaphore parcels = new Semaphore(ObjectLimits.PARCELS_AT_ONCE, true);
    private Instant next = Instant.EPOCH;

    Pace(ObjectEnvironment environment) {
        this.environment = environment;
    }

    /**
     * Waits until a chunk may be handled. In the background, commands that wait go first. Throws
     * {@link CancellationException} when the node stops.
     */
    void chunk(int octets) {
        Duration wait = reserve(Math.max(octets, ObjectLimits.PACED_OCTETS));
        Step.pause(
                0,
                () ->
                        environment
                                .pause()
                                .forAbout(wait.compareTo(LEAST_PAUSE) < 0 ? Duration.ZERO : wait));
    }

    private synchronized Duration reserve(long octets) {
        Instant now = Clocks.monotonic(environment.clock()).instant();
        boolean isSetBack = next.isAfter(now.plusSeconds(1));
        Instant begin = next.isBefore(now) || isSetBack ? now : next;
        next =
                begin.plusNanos(
                        octets
                                * Duration.ofSeconds(1).toNanos()
                                / environment.config().rate().octets());
        return Duration.between(now, begin);
    }

    /** Runs work that has a parcel in memory. */
    void withParcel(Runnable work) {
        try {
            parcels.acquire();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("Interrupted");
        }
        try {
            work.run();
        } finally {
            parcels.release();
        }
    }
}
