package io.culver.mailbox.owner;

import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.RetentionSetting;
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
record Retention(Duration period, Instant changed, Instant from) {
    /**
     * The retention of an account.
     *
     * @param own absent if the account never had a setting
     * @param standard the period of accounts without their own
     */
    static Retention of(Optional<RetentionSetting> own, Duration standard) {
        return own.map(it -> new Retention(it.period().orElse(standard), it.changed(), it.from()))
                .orElse(new Retention(standard, Instant.MIN, Instant.MIN));
    }

    /** The earliest time that can be restored. */
    Instant begin(Instant now) {
        Instant begin = now.minus(period);
        return begin.isAfter(from) ? begin : from;
    }

    /**
     * What is older than this may be deleted already, by a node whose clock is up to half an hour
     * ahead.
     */
    Instant deletedBefore(Instant now) {
        return isNew(now.plus(RetentionLimits.SWEEP_DELAY.dividedBy(2))) ? from : begin(now);
    }

    /** Data of the past that are not younger than this may be deleted. */
    Instant oldestKept(Instant now) {
        return isNew(now)
                ? Instant.MIN
                : now.minus(keptPeriod()).minus(RetentionLimits.SWEEP_DELAY);
    }

    /** Whether nothing has been deleted since the period was set. */
    private boolean isNew(Instant now) {
        return now.isBefore(changed.plus(RetentionLimits.SWEEP_DELAY));
    }

    /** How long data are kept at least. */
    Duration keptPeriod() {
        return period.compareTo(RetentionLimits.LEAST_AGE) < 0 ? RetentionLimits.LEAST_AGE : period;
    }
}
