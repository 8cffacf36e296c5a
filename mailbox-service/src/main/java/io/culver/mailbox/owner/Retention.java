package io.culver.mailbox.owner;

import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.model.time.SteadyClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How long the past of one account is kept. Mail that can be restored is never deleted, not even
 * while the period changes: a longer one does not reach back to what was deleted already, and after
 * each change nothing is deleted for an hour, as mail may be being restored.
 *
 * @param period how far back the account can be restored
 * @param changed when the period was set
 * @param from the earliest time that can be restored, however long the period is
 */
record Retention(Duration period, Instant changed, Instant from, SteadyClock clock) {
    /**
     * The retention of an account.
     *
     * @param own absent if the account never had a setting
     * @param standard the period of accounts without their own
     */
    static Retention of(Optional<RetentionSetting> own, Duration standard, SteadyClock clock) {
        return own.map(it ->
                        new Retention(it.period().orElse(standard), it.changed(), it.from(), clock))
                .orElse(new Retention(standard, Instant.MIN, Instant.MIN, clock));
    }

    /** The earliest time that can be restored. */
    Instant begin() {
        return notBeforeFrom(clock.ago(period));
    }

    /** The same as of a time of day. */
    Instant beginAt(Instant time) {
        return notBeforeFrom(time.minus(period));
    }

    private Instant notBeforeFrom(Instant begin) {
        return begin.isAfter(from) ? begin : from;
    }

    /** Whether an account that was deleted at this time can be restored. */
    boolean isWithin(Instant time) {
        return !time.isBefore(from) && !clock.isOlder(time, period);
    }

    /** Whether an account that was deleted at this time may be removed. */
    boolean isBeyond(Instant time) {
        return !isNew() && clock.hasPassed(keptPeriod().plus(RetentionLimits.SWEEP_DELAY), time);
    }

    /**
     * What is older than this may be deleted already, by a node whose clock is up to half an hour
     * ahead.
     */
    Instant deletedBefore() {
        return clock.hasPassed(RetentionLimits.SWEEP_DELAY.dividedBy(2), changed) ? begin() : from;
    }

    /** Data of the past that are not younger than this may be deleted. */
    Instant oldestKept() {
        return isNew() ? Instant.MIN : clock.ago(keptPeriod().plus(RetentionLimits.SWEEP_DELAY));
    }

    /** Whether nothing has been deleted since the period was set. */
    private boolean isNew() {
        return !clock.hasPassed(RetentionLimits.SWEEP_DELAY, changed);
    }

    /** How long data are kept at least. */
    Duration keptPeriod() {
        return period.compareTo(RetentionLimits.LEAST_AGE) < 0 ? RetentionLimits.LEAST_AGE : period;
    }
}
