package io.culver.model.time;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A machine's time of day, which can be wrong and can be set, with the clocks that {@link Clocks}
 * derives from it. A process has one. Thread-safe.
 */
public final class MachineClock extends Clock {
    /** A smaller change of the difference between two clocks is an error of reading them. */
    private static final long LEAST_STEP_MILLIS = 1_000;

    /**
     * @param ahead how far the time of day was ahead of the monotonic clock at its last step
     * @param gained the sum of its steps forward
     */
    private record Steps(long ahead, long gained) {}

    private final Clock timeOfDay;
    private final Clock monotonic;
    private final Clock neverBack;
    private final RunningTime steady;
    private final AtomicReference<Steps> steps = new AtomicReference<>(new Steps(0, 0));

    /**
     * @param nanos as {@link System#nanoTime}
     */
    public MachineClock(Clock timeOfDay, LongSupplier nanos) {
        this.timeOfDay = timeOfDay;
        Instant start = timeOfDay.instant();
        long startNanos = nanos.getAsLong();
        ZoneId zone = timeOfDay.getZone();
        monotonic = new Derived(() -> start.plusNanos(nanos.getAsLong() - startNanos), zone);
        neverBack = new Derived(this::withStepsForward, zone);
        steady = new RunningTime(timeOfDay, monotonic);
    }

    private Instant withStepsForward() {
        Instant now = monotonic.instant();
        long ahead = timeOfDay.millis() - now.toEpochMilli();
        Steps known = steps.get();
        long step = ahead - known.ahead;
        if (Math.abs(step) >= LEAST_STEP_MILLIS) {
            steps.compareAndSet(known, new Steps(ahead, known.gained + Math.max(0, step)));
        }
        return now.plusMillis(steps.get().gained);
    }

    Clock monotonic() {
        return monotonic;
    }

    Clock neverBack() {
        return neverBack;
    }

    RunningTime steady() {
        return steady;
    }

    @Override
    public Instant instant() {
        return timeOfDay.instant();
    }

    @Override
    public long millis() {
        return timeOfDay.millis();
    }

    @Override
    public ZoneId getZone() {
        return timeOfDay.getZone();
    }

    /** Only the time of day. */
    @Override
    public Clock withZone(ZoneId zone) {
        return timeOfDay.withZone(zone);
    }

    private static final class Derived extends Clock {
        private final Supplier<Instant> time;
        private final ZoneId zone;

        Derived(Supplier<Instant> time, ZoneId zone) {
            this.time = time;
            this.zone = zone;
        }

        @Override
        public Instant instant() {
            return time.get();
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new Derived(time, other);
        }
    }
}
