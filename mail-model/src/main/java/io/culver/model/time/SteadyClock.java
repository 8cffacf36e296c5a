package io.culver.model.time;

import java.time.Duration;
import java.time.Instant;

/**
 * Measures the age of stored times by the time that Culver has seen pass. Jumps of the clock count
 * as nothing, and so do outages. Thread-safe. ADR 0125
 */
@FunctionalInterface
public interface SteadyClock {
    /**
     * A time of day such that all stored times up to it are at least this old. It is never later
     * than the clock says, and can step back.
     */
    Instant ago(Duration age);

    /**
     * Whether a stored time is at least this old. It can be so before {@link #ago} reaches it, as
     * that also waits for earlier times that a wrong clock has stored since.
     */
    default boolean hasPassed(Duration age, Instant since) {
        return !since.isAfter(ago(age));
    }

    /** The present as far as things of this age are concerned: it lags as {@link #ago} does. */
    default Instant nowFor(Duration age) {
        return ago(age).plus(age);
    }

    /** Whether a stored time is more than this old. */
    default boolean isOlder(Instant since, Duration age) {
        return hasPassed(age.plusNanos(1), since);
    }

    /** Whether an end has come that was stored as the time of day plus this length. */
    default boolean isOver(Instant end, Duration length) {
        return hasPassed(length, end.minus(length));
    }
}
