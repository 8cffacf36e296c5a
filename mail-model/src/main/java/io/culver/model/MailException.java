package io.culver.model;

import java.time.Duration;

/**
 * An expected refusal of a request, without a stack trace. Its text may be shown to users, except
 * for {@link MailError#AUTHENTICATION_FAILED}.
 */
public sealed class MailException extends RuntimeException permits LimitException {
    private static final long serialVersionUID = 1L;

    /** The time to wait after {@code UNAVAILABLE} if the service has named none. */
    private static final Duration USUAL_WAIT = Duration.ofSeconds(10);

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

    /** Whether the service refused the request to shed load, and has named a time to wait. */
    public boolean isOverload() {
        return retryAfter.isPositive();
    }

    /** When a request that failed with {@code UNAVAILABLE} is worth repeating. */
    public Duration retryAfter() {
        return isOverload() ? retryAfter : USUAL_WAIT;
    }

    public MailError error() {
        return error;
    }
}
