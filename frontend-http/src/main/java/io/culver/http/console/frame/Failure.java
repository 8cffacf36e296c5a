package io.culver.http.console.frame;

import io.culver.http.console.text.Language;
import io.culver.http.console.text.Words;
import io.culver.model.MailError;
import java.util.Optional;

/**
 * Why a request was not carried out.
 *
 * @param key of the text that says so
 * @param field of the form, if the fault is there
 * @param detail what the server has said, in English
 */
public record Failure(int status, String key, Optional<String> field, Optional<String> detail) {
    /** Ends a page. */
    public static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Failure failure;

        private Refusal(Failure failure) {
            super(failure.key, null, false, false);
            this.failure = failure;
        }

        public Failure failure() {
            return failure;
        }
    }

    public static Failure of(int status, String key) {
        return new Failure(status, key, Optional.empty(), Optional.empty());
    }

    public static Failure in(String field, String key) {
        return new Failure(400, key, Optional.of(field), Optional.empty());
    }

    /**
     * Takes the text {@code error.PATH.ERROR} if there is one. Otherwise the general one, with the
     * server's words if only they can name the cause.
     */
    static Failure of(MailError error, String said, String path, Language language) {
        String special = Words.key("error" + path.replace('/', '.'), error);
        if (language.has(special)) {
            return of(status(error), special);
        }
        boolean needsDetail =
                switch (error) {
                    case CANNOT, INVALID, LIMIT, TOO_BIG, USE_REFUSED, PERMISSION_DENIED -> true;
                    case ALREADY_EXISTS,
                            AUTHENTICATION_FAILED,
                            CORRUPTION,
                            HAS_CHILDREN,
                            NO_SUCH_ACCOUNT,
                            NO_SUCH_MAILBOX,
                            NO_SUCH_MESSAGE,
                            NO_SUCH_TARGET,
                            OVER_QUOTA,
                            OUTCOME_UNKNOWN,
                            UNAVAILABLE ->
                            false;
                };
        return new Failure(
                status(error),
                Words.key("error", error),
                Optional.empty(),
                Optional.of(said.replaceFirst("^arguments\\.", "")).filter(_ -> needsDetail));
    }

    private static int status(MailError error) {
        return switch (error) {
            case INVALID, USE_REFUSED -> 400;
            case AUTHENTICATION_FAILED, PERMISSION_DENIED -> 403;
            case NO_SUCH_ACCOUNT, NO_SUCH_MAILBOX, NO_SUCH_MESSAGE, NO_SUCH_TARGET -> 404;
            case ALREADY_EXISTS, CANNOT, HAS_CHILDREN, LIMIT, OVER_QUOTA -> 409;
            case TOO_BIG -> 413;
            case CORRUPTION -> 500;
            case OUTCOME_UNKNOWN, UNAVAILABLE -> 503;
        };
    }

    public Failure withDetail(String said) {
        return new Failure(status, key, field, Optional.of(said));
    }

    public Refusal refusal() {
        return new Refusal(this);
    }
}
