package io.culver.jmap.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** Ends one call; the following ones are still made. RFC 8620 §3.6.2 */
public final class MethodError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String type;

    public MethodError(String type, String description) {
        super(description, null, false, false);
        this.type = type;
    }

    public static MethodError invalid(String description) {
        return new MethodError("invalidArguments", description);
    }

    static MethodError of(MailException refusal) {
        String type =
                switch (refusal.error()) {
                    case OUTCOME_UNKNOWN -> "serverPartialFail";
                    case UNAVAILABLE, AUTHENTICATION_FAILED, NO_SUCH_MAILBOX, NO_SUCH_MESSAGE ->
                            "serverUnavailable";
                    case NO_SUCH_ACCOUNT -> "accountNotFound";
                    case PERMISSION_DENIED -> "forbidden";
                    case INVALID -> "invalidArguments";
                    case LIMIT, TOO_BIG -> "requestTooLarge";
                    case ALREADY_EXISTS,
                            CANNOT,
                            CORRUPTION,
                            HAS_CHILDREN,
                            NO_SUCH_TARGET,
                            OVER_QUOTA,
                            USE_REFUSED ->
                            "serverFail";
                };
        return new MethodError(type, String.valueOf(refusal.getMessage()));
    }

    /** Runs a step for which some refusals have types of their own. */
    @CanIgnoreReturnValue
    public static <T> T naming(Map<MailError, String> types, Supplier<T> step) {
        try {
            return step.get();
        } catch (MailException refusal) {
            String type = types.get(refusal.error());
            throw type == null
                    ? refusal
                    : new MethodError(type, String.valueOf(refusal.getMessage()));
        }
    }

    boolean isInvalid() {
        return type.equals("invalidArguments");
    }

    ObjectNode toJson() {
        return Ijson.object().put("type", type).put("description", getMessage());
    }
}
