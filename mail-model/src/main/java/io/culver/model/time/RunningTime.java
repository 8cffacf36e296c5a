package io.culver.model.time;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The steady clock of a machine: continues the store's {@link ClockHistory} by the monotonic clock.
 * Until it has that history, no time is old. Thread-safe.
 */
public final class RunningTime implements SteadyClock {
    /**
     * Between two readings. After a longer time the machine was suspended, or its timer is wrong.
     */
    public static final Duration LONGEST_STEP = Duration.ofHours(36);

    /** Only the times that mean "long ago" are earlier. */
    private static final Instant BEFORE_ALL = Instant.EPOCH.plusSeconds(1);

    private final Clock timeOfDay;
    private final Clock monotonic;
    private Optional<ClockHistory> history = Optional.empty();
    private long readAt;

    RunningTime(Clock timeOfDay, Clock monotonic) {
        this.timeOfDay = timeOfDay;
        this.monotonic = monotonic;
    }

    /**
     * Takes over what the nodes have stored, and returns it with this machine's present reading.
     *
     * @param stored as read just now; absent if the store has none yet
     */
    public synchronized ClockHistory resume(Optional<ClockHistory> stored) {
        Optional<ClockHistory> own = advance();
        long now = timeOfDay.millis();
        ClockHistory base = stored.or(() -> own).orElseGet(() -> ClockHistory.begin(now));
        // The nodes count the same time, so the highest count holds, not their sum.
        long counted = Math.max(base.counted(), own.map(ClockHistory::counted).orElse(0L));
        history = Optional.of(base.with(counted, now));
        return history.get();
    }

    private synchronized Optional<ClockHistory> advance() {
        long now = monotonic.millis();
        long step = now - readAt;
        long passed = step < 0 || step > LONGEST_STEP.toMillis() ? 0 : step;
        readAt = now;
        history = history.map(it -> it.with(it.counted() + passed, timeOfDay.millis()));
        return history;
    }

    @Override
    public Instant ago(Duration age) {
        Instant byClock = timeOfDay.instant().minus(age);
        Instant seen = advance().map(it -> it.ago(age)).orElse(BEFORE_ALL);
        // So a restart, or a small correction of the clock, delays nothing.
        return seen.isBefore(byClock.minus(ClockHistory.TOLERANCE)) ? seen : byClock;
    }

    @Override
    public boolean hasPassed(Duration age, Instant since) {
        return !since.isAfter(ago(age))
                || advance().filter(it -> it.wasShownOnlyBefore(age, since)).isPresent();
    }
}
