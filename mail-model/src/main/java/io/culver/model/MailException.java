package io.culver.model;

import java.time.Duration;
import java.util.List;

/**
 * An expected refusal of a request, without a stack trace. Its text may be shown to users, except
 * for {@link MailError#AUTHENTICATION_FAILED}.
 */
public sealed class MailException extends RuntimeException permits LimitException {
    private static final long serialVersionUID = 1L;

    /** The time to wait after {@code UNAVAILABLE} if the service has named none. */
    private static final Duration USUAL_WAIT = Duration.ofSeconds(10);

    /** Identifies the cause between processes, also those of earlier versions. */
    private static final String DISK_FULL = "The store's disk is full";

    private final MailError error;
    private final Duration retryAfter;

    public MailException(MailError error, String text) {
        this(error, text, Duration.ZERO);
    }

    /**
     * @param retryAfter how long an overloaded service wants its caller to wait; otherwise zero
     */
    public MailException(MailError error, String text, Duration retryAfter) {
        super(text, null, false, false);
        this.error = error;
        this.retryAfter = retryAfter;
    }

    /** For a wait that was interrupted. The thread stays interrupted. */
    public static MailException interrupted() {
        Thread.currentThread().interrupt();
        return new MailException(MailError.UNAVAILABLE, "Interrupted");
    }

    /** A write has failed for lack of room. */
    public static MailException diskFull() {
        return new MailException(MailError.UNAVAILABLE, DISK_FULL);
    }

    /** The room that is left is kept for deleting. */
    public static MailException noRoomForMail() {
        return new MailException(
                MailError.UNAVAILABLE, DISK_FULL + ": new mail must wait until room is freed");
    }

    /** Whether this is {@link #diskFull} or {@link #noRoomForMail}. */
    public boolean isDiskFull() {
        return error == MailError.UNAVAILABLE && String.valueOf(getMessage()).startsWith(DISK_FULL);
    }

    /** Whether the service refused the request to shed load, and has named a time to wait. */
    public boolean isOverload() {
        return retryAfter.isPositive();
    }

    /** When a request that failed with {@code UNAVAILABLE} is worth repeating. */
    public Duration retryAfter() {
        return isOverload() ? retryAfter : USUAL_WAIT;
    }

    /** Whether the same request may succeed later. */
    public boolean isTemporary() {
        return error == MailError.UNAVAILABLE || error == MailError.OUTCOME_UNKNOWN;
    }

    /** This failure, as that of a request which has already written something. */
    public MailException afterWrite() {
        String text = String.valueOf(getMessage());
        return isTemporary()
                ? new MailException(
                        MailError.OUTCOME_UNKNOWN,
                        text.contains("may or may not")
                                ? text
                                : text + "; the change may or may not have been made")
                : this;
    }

    /**
     * For a catch block that can handle only these errors: throws this refusal if it is another.
     */
    public void rethrowUnless(MailError... handled) {
        if (!List.of(handled).contains(error)) {
            throw this;
        }
    }

    public MailError error() {
        return error;
    }
}
