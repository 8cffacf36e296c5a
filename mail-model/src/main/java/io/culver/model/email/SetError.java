package io.culver.model.email;

import io.culver.model.LimitException;
import io.culver.model.MailException;
import java.util.List;

/**
 * Refuses the change of one object; the other objects of a call are still changed. RFC 8620 §5.3
 */
public final class SetError extends RuntimeException {
    /** Concerns a whole call. */
    public static final String STATE_MISMATCH = "stateMismatch";

    private static final long serialVersionUID = 1L;
    private final String type;
    private final String[] names;
    private final long limit;

    /**
     * An error with details.
     *
     * @param names the properties, addresses or ids that are wrong
     * @param limit the one that was exceeded, or 0
     */
    public SetError(String type, String description, List<String> names, long limit) {
        super(description, null, false, false);
        this.type = type;
        this.names = names.toArray(String[]::new);
        this.limit = limit;
    }

    public SetError(String type, String description) {
        this(type, description, List.of(), 0);
    }

    public static SetError invalid(String property, String description) {
        return new SetError("invalidProperties", description, List.of(property), 0);
    }

    public static SetError forbidden(String description) {
        return new SetError("forbidden", description);
    }

    public static SetError notFound() {
        return new SetError("notFound", "There is no object with this id");
    }

    public static SetError mismatch() {
        return new SetError(STATE_MISMATCH, "The state is not the present one");
    }

    /** The refusal as that of one object, or the refusal itself if it concerns the whole call. */
    public static RuntimeException of(MailException refusal) {
        String text = String.valueOf(refusal.getMessage());
        return switch (refusal.error()) {
            case UNAVAILABLE, OUTCOME_UNKNOWN, CORRUPTION, AUTHENTICATION_FAILED, NO_SUCH_ACCOUNT ->
                    refusal;
            case NO_SUCH_MAILBOX, NO_SUCH_MESSAGE -> notFound();
            case NO_SUCH_TARGET -> invalid("mailboxIds", text);
            case ALREADY_EXISTS -> invalid("name", text);
            case USE_REFUSED -> invalid("role", text);
            case INVALID -> new SetError("invalidProperties", text);
            case HAS_CHILDREN -> new SetError("mailboxHasChild", text);
            case PERMISSION_DENIED, CANNOT -> forbidden(text);
            case TOO_BIG -> new SetError("tooLarge", text);
            case OVER_QUOTA, LIMIT ->
                    new SetError(
                            refusal instanceof LimitException it && it.limit().equals("keywords")
                                    ? "tooManyKeywords"
                                    : "overQuota",
                            text);
        };
    }

    public String type() {
        return type;
    }

    public List<String> names() {
        return List.of(names);
    }

    public long limit() {
        return limit;
    }
}
