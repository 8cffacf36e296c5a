package io.culver.mailbox.owner;

import io.culver.mailbox.limits.RetentionLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Instant;

/** The retention period of an account. */
public record KeptPast(Instant since, Instant now) {
    /** Fails with {@code CANNOT} if the time is before the period, or in the future. */
    public void require(Instant time) {
        if (time.isBefore(since)) {
            throw PastReader.tooLongAgo();
        }
        if (time.isAfter(now)) {
            throw new MailException(MailError.CANNOT, "The time is in the future");
        }
    }

    /**
     * Fails with {@code CANNOT} if contents of the account's state at this time may soon be
     * deleted. To be called right before they are restored.
     */
    public void requireContents(Instant time) {
        if (time.isBefore(since.minus(RetentionLimits.RESTORE_TIME))) {
            throw PastReader.tooLongAgo();
        }
    }
}
