package io.culver.model.time;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The kinds of time behind a process's clock. Only a {@link MachineClock} can be wrong. Any other
 * clock, such as that of a simulation, serves as all kinds: what it shows has passed.
 *
 * <p>The instants of {@link #monotonic} and {@link #neverBack} are not the time of day. Never
 * store, send or show them.
 */
public final class Clocks {
    private Clocks() {}

    /** For rates, waits and time limits: setting the clock does not move it. */
    public static Clock monotonic(Clock clock) {
        return clock instanceof MachineClock it ? it.monotonic() : clock;
    }

    public static InstantSource monotonic(InstantSource clock) {
        return clock instanceof Clock it ? monotonic(it) : clock;
    }

    /** The {@link #monotonic} time in nanoseconds. Only differences have a meaning. */
    public static LongSupplier nanos(Clock clock) {
        Clock monotonic = monotonic(clock);
        return () -> {
            Instant now = monotonic.instant();
            return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
        };
    }

    /**
     * For leases and caches, which must not outlive their time. It is the monotonic clock, but also
     * follows steps forward, as the monotonic one stops while the machine is suspended.
     */
    public static Clock neverBack(Clock clock) {
        return clock instanceof MachineClock it ? it.neverBack() : clock;
    }

    /** The time of {@link #neverBack} in nanoseconds, as the ticker of a cache. */
    public static long ticks(Clock clock) {
        return TimeUnit.MILLISECONDS.toNanos(neverBack(clock).millis());
    }

    /**
     * Whether a stored time is less than a period from now. One that is further in the future is
     * from a wrong clock, and must not prolong a wait.
     */
    public static boolean isRecent(Instant stored, Duration period, Instant now) {
        return stored.isAfter(now.minus(period)) && stored.isBefore(now.plus(period));
    }

    /**
     * The steady clock as the store's heartbeat feeds it. Absent for a clock that cannot be wrong.
     */
    public static Optional<RunningTime> running(Clock clock) {
        return clock instanceof MachineClock it ? Optional.of(it.steady()) : Optional.empty();
    }

    /** For all that is deleted or ends because a stored time is long ago. */
    public static SteadyClock steady(Clock clock) {
        return clock instanceof MachineClock it ? it.steady() : age -> clock.instant().minus(age);
    }
}
