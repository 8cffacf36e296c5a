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

    private final MailError error;
    private final Reason reason;
    private final Duration retryAfter;

    public MailException(MailError error, String text) {
        this(error, Reason.NONE, text);
    }

    public MailException(MailError error, Reason reason, String text) {
        this(error, reason, text, Duration.ZERO);
    }

    /**
     * @param retryAfter how long an overloaded service wants its caller to wait; otherwise zero
     */
    public MailException(MailError error, Reason reason, String text, Duration retryAfter) {
        super(text, null, false, false);
        this.error = error;
        this.reason = reason;
        this.retryAfter = retryAfter;
    }

    /** A change was begun, and its result is not known. */
    public static MailException outcomeUnknown() {
        return new MailException(
                MailError.OUTCOME_UNKNOWN,
                new Reason.AfterWrite(Reason.NONE),
                "The change may or may not have been made");
    }

    public static MailException noSuchAccount() {
        return new MailException(MailError.NO_SUCH_ACCOUNT, "No such account");
    }

    /** For a wait that was interrupted. The thread stays interrupted. */
    public static MailException interrupted() {
        Thread.currentThread().interrupt();
        return new MailException(MailError.UNAVAILABLE, "Interrupted");
    }

    /** Whether the request was not carried out for lack of room. */
    public boolean isDiskFull() {
        return error == MailError.UNAVAILABLE && has(Cause.DISK_FULL);
    }

    /** Whether the request has failed for this cause, before or after a write. */
    public boolean has(Cause cause) {
        Reason first = reason;
        while (first instanceof Reason.AfterWrite(Reason failure)) {
            first = failure;
        }
        return first == cause;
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
        if (!isTemporary() || reason instanceof Reason.AfterWrite) {
            return this;
        }
        return new MailException(
                MailError.OUTCOME_UNKNOWN,
                new Reason.AfterWrite(reason),
                getMessage() + "; the change may or may not have been made");
    }

    /** A refusal with the same error and reason, in other words. */
    public MailException withText(String text) {
        return new MailException(error, reason, text);
    }

    /** A refusal with the same error and text, for a more exact reason. */
    MailException withReason(Reason exact) {
        return new MailException(error, exact, String.valueOf(getMessage()));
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

    public Reason reason() {
        return reason;
    }
}
