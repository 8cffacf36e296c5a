package io.culver.model;

import java.util.Optional;

/** Why a login by another system has failed. The names are sent between processes. */
public enum SignOnRefusal implements Reason {
    UNREACHABLE(MailError.UNAVAILABLE, "The identity provider is unavailable"),
    UNTRUSTED(MailError.UNAVAILABLE, "The identity provider's certificate is not trusted"),
    PROVIDER_ERROR(MailError.UNAVAILABLE, "The identity provider responds with an error"),
    CLIENT_REJECTED(MailError.UNAVAILABLE, "The identity provider rejects the console's client"),
    DENIED("The provider has denied the login"),
    NOT_BEGUN("The login was not begun in this browser"),
    CODE_USED("The code was used, has expired, or is of another login"),
    INVALID_TOKEN("The ID token is not valid"),
    OTHER_USER("The provider returns the claims of another user"),
    NOT_FRESH("The provider has not authenticated the user again"),
    LOCKED_OUT("The provider has not authenticated the user since the lock-out"),
    WEAK("The token has none of the required values of"),
    NO_NAME("The token has no claim"),
    INVALID_NAME("The claim"),
    UNVERIFIED("The provider has not verified the address in the token"),
    NO_ACCOUNT("The user has no account"),
    EARLIER_USER("The account belongs to an earlier user of the provider"),
    NOT_ADDED("The user's account cannot be added"),
    DISABLED("Account disabled");

    private final MailError error;
    private final String text;

    SignOnRefusal(String text) {
        this(MailError.AUTHENTICATION_FAILED, text);
    }

    SignOnRefusal(MailError error, String text) {
        this.error = error;
        this.text = text;
    }

    /** Empty for a refusal with another cause, such as a busy store. */
    public static Optional<SignOnRefusal> of(MailException refusal) {
        return switch (refusal.reason()) {
            case SignOnRefusal it -> Optional.of(it);
            case Reason.LockedOut _ -> Optional.of(LOCKED_OUT);
            case Reason it ->
                    it == Cause.SUSPENDED_DOMAIN ? Optional.of(DISABLED) : Optional.empty();
        };
    }

    public MailError error() {
        return error;
    }

    public MailException refusal() {
        return new MailException(error, this, text);
    }

    /** A refusal whose sentence ends with these words. */
    public MailException ending(String words) {
        return new MailException(error, this, text + " " + words);
    }

    /** A refusal with a detail for the log. */
    public MailException because(String detail) {
        return new MailException(error, this, text + ": " + detail);
    }
}
