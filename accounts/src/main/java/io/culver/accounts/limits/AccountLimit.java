package io.culver.accounts.limits;

import io.culver.model.Cause;
import io.culver.model.LimitException;
import io.culver.model.MailError;
import io.culver.model.MailException;

/**
 * The limits of {@link AccountLimits} that a caller can exceed, and the error that the caller
 * receives. Metrics count refusals by these names.
 */
public enum AccountLimit {
    LOST_RACES(MailError.UNAVAILABLE, "The account is busy elsewhere"),
    HASHING_WAIT(Cause.TOO_MANY_LOGINS.error(), Cause.TOO_MANY_LOGINS.text()),
    ALIASES(MailError.LIMIT, "The account has too many aliases"),
    APP_PASSWORDS(MailError.LIMIT, "Too many app passwords"),
    GROUPS(MailError.LIMIT, "The user is in too many groups"),
    DOMAIN_ACCOUNTS(MailError.LIMIT, "The domain would have too many accounts"),
    DOMAIN_STORAGE(MailError.LIMIT, "The quotas of the domain's accounts would exceed its storage"),
    DOMAIN_BUSY(
            MailError.UNAVAILABLE, "The domain is busy with other changes; try again in a minute"),
    DOMAIN_COUNTED(
            MailError.UNAVAILABLE,
            "The domain's accounts are being counted; wait until 'domain recount' has ended, or repeat it");

    private final MailError error;
    private final String text;

    AccountLimit(MailError error, String text) {
        this.error = error;
        this.text = text;
    }

    public MailException refusal() {
        return this == HASHING_WAIT
                ? new LimitException(this, Cause.TOO_MANY_LOGINS)
                : new LimitException(this, error, text);
    }

    /** A refusal that adds the figures. */
    public MailException refusal(String details) {
        return new LimitException(this, error, text + ": " + details);
    }
}
