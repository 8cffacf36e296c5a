package io.culver.node.feature.hold.store;

import io.culver.model.time.RunningTime;
import io.culver.model.time.SteadyClock;
import java.time.Duration;
import java.time.Instant;

/**
 * Thirty days that a wrong clock cannot shorten. Only the time between two close readings counts,
 * so a jump of the clock counts as nothing, and so does a long outage.
 *
 * @param seen the reading from which the next step counts
 * @param seconds those that have counted
 */
public record Countdown(Instant began, Instant seen, long seconds) {
    public static final Duration LENGTH = Duration.ofDays(30);

    /** Readings that are further apart are a jump. */
    public static final Duration LONGEST_STEP = RunningTime.LONGEST_STEP;

    public static Countdown begin(Instant now) {
        return new Countdown(now, now, 0);
    }

    /** This countdown after a reading of any node's clock. */
    public Countdown at(Instant now) {
        Duration step = Duration.between(seen, now);
        if (step.abs().compareTo(LONGEST_STEP) > 0) {
            return new Countdown(began, now, seconds);
        }
        // It never steps back, or nodes whose clocks differ would count the difference again and
        // again.
        long passed = Math.max(0, step.toSeconds());
        return new Countdown(began, seen.plusSeconds(passed), seconds + passed);
    }

    public boolean isOver() {
        return daysLeft() == 0;
    }

    /**
     * Also without the shorter jumps and outages, which this record cannot tell from time. Its own
     * count holds if it began at a clock that was ahead.
     */
    public boolean isOver(SteadyClock clock) {
        boolean wasAhead = began.isAfter(seen.minusSeconds(seconds));
        return isOver() && (wasAhead || clock.hasPassed(LENGTH, began));
    }

    /** Rounded up. */
    public long daysLeft() {
        return Math.max(0, LENGTH.toDays() - Duration.ofSeconds(seconds).toDays());
    }
}
