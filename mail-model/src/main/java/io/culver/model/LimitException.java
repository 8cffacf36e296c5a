package io.culver.model;

import java.time.Duration;
import java.util.Locale;

/** A refusal because a limit was reached. Metrics count these by the name of the limit. */
public final class LimitException extends MailException {
    private static final long serialVersionUID = 1L;

    private final String limit;

    /**
     * A refusal with this error.
     *
     * @param limit a constant of the service's enum of limits
     */
    public LimitException(Enum<?> limit, MailError error, String text) {
        this(limit, error, text, Duration.ZERO);
    }

    /** A refusal that sheds load, with the time to wait. */
    public LimitException(Enum<?> limit, MailError error, String text, Duration retryAfter) {
        this(limit, error, Reason.NONE, text, retryAfter);
    }

    /** A refusal whose cause callers act on. */
    public LimitException(Enum<?> limit, Cause cause) {
        this(limit, cause.error(), cause, cause.text(), Duration.ZERO);
    }

    private LimitException(
            Enum<?> limit, MailError error, Reason reason, String text, Duration retryAfter) {
        super(error, reason, text, retryAfter);
        this.limit = limit.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The limit's name as the value of a metric tag: lower case, with hyphens. */
    public String limit() {
        return limit;
    }
}
