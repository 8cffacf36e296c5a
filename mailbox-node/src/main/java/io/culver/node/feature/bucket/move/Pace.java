package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.owner.Pause;
import io.culver.model.DataSize;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.culver.runtime.Waits;
import io.culver.runtime.schedule.Step;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;

/** Bounds the rate and the memory of a node's moving. Thread-safe. */
final class Pace {
    /** Shorter pauses are saved up. */
    private static final Duration LEAST_PAUSE = Duration.ofMillis(2);

    private final Pause pause;
    private final TokenBucket rate;
    private final Semaphore parcels = new Semaphore(ObjectLimits.PARCELS_AT_ONCE, true);

    Pace(DataSize perSecond, Clock clock, Pause pause) {
        this.pause = pause;
        this.rate =
                new TokenBucket(
                        (double) perSecond.octets(), Duration.ofSeconds(1), 0, Clocks.nanos(clock));
    }

    /**
     * Waits until a chunk may be handled. In the background, commands that wait go first. Throws
     * {@link CancellationException} when the node stops.
     */
    void chunk(int octets) {
        // A chunk waits only for the earlier ones, so its own time passes while it is handled.
        Duration wait = rate.timeUntil(0);
        rate.take(Math.max(octets, ObjectLimits.PACED_OCTETS));
        Step.pause(() -> pause.forAbout(wait.compareTo(LEAST_PAUSE) < 0 ? Duration.ZERO : wait));
    }

    /** Runs work that has a parcel in memory. */
    void withParcel(Runnable work) {
        Waits.acquire(parcels);
        try {
            work.run();
        } finally {
            parcels.release();
        }
    }
}
