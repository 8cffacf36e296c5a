package io.culver.imap.session;

import static io.culver.imap.protocol.Code.ALREADYEXISTS;
import static io.culver.imap.protocol.Code.AUTHENTICATIONFAILED;
import static io.culver.imap.protocol.Code.CANNOT;
import static io.culver.imap.protocol.Code.CORRUPTION;
import static io.culver.imap.protocol.Code.EXPUNGEISSUED;
import static io.culver.imap.protocol.Code.HASCHILDREN;
import static io.culver.imap.protocol.Code.LIMIT;
import static io.culver.imap.protocol.Code.NONEXISTENT;
import static io.culver.imap.protocol.Code.NOPERM;
import static io.culver.imap.protocol.Code.OVERQUOTA;
import static io.culver.imap.protocol.Code.SERVERBUG;
import static io.culver.imap.protocol.Code.TOOBIG;
import static io.culver.imap.protocol.Code.TRYCREATE;
import static io.culver.imap.protocol.Code.UNAVAILABLE;
import static io.culver.imap.protocol.Code.USEATTR;

import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Status;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.SessionEndReason;
import java.util.Objects;

/** Translates errors of the store into responses. RFC 5530 §3, RFC 9051 §7.1 */
final class Refusals {

    private Refusals() {}

    static Status byeAfter(SessionEndReason reason) {
        return Status.bye(
                switch (reason) {
                    case EXPIRED -> "Login has expired; log in again";
                    case NEW_PASSWORD -> "Password was changed; log in again";
                    case CREDENTIAL_REVOKED -> "Credential was revoked; log in again";
                    case ACCOUNT_DISABLED -> "Account is disabled";
                    case ACCOUNT_DELETED -> "Account was deleted";
                    case OPERATOR -> "Session was ended by an administrator";
                });
    }

    /**
     * Thunderbird takes any other code than UNAVAILABLE for a wrong password, and asks for a new
     * one.
     */
    static Reply replyToLogin(MailException refusal) {
        if (refusal.error() == MailError.AUTHENTICATION_FAILED) {
            return replyTo(refusal);
        }
        // Other reasons, such as the outage of a directory, are not for clients without a login.
        return refusal.has(Cause.TOO_MANY_LOGINS)
                ? Reply.no(UNAVAILABLE, Cause.TOO_MANY_LOGINS.text())
                : unavailable(refusal);
    }

    static Reply replyTo(MailException refusal) {
        return switch (refusal.error()) {
            case ALREADY_EXISTS -> Reply.no(ALREADYEXISTS, "Mailbox already exists");
            case AUTHENTICATION_FAILED -> Reply.no(AUTHENTICATIONFAILED, "Authentication failed");
            case CANNOT -> Reply.no(CANNOT, reason(refusal));
            case CORRUPTION -> Reply.no(CORRUPTION, "Mailbox is damaged");
            case HAS_CHILDREN -> Reply.no(HASCHILDREN, "Mailbox has children");
            case INVALID -> Reply.no(SERVERBUG, "Internal error");
            case LIMIT -> Reply.no(LIMIT, reason(refusal));
            case NO_SUCH_ACCOUNT -> Reply.no(NONEXISTENT, "No such account");
            case NO_SUCH_MAILBOX -> Reply.no(NONEXISTENT, "Mailbox does not exist");
            case NO_SUCH_MESSAGE -> Reply.no(EXPUNGEISSUED, "Message was expunged");
            case NO_SUCH_TARGET -> Reply.no(TRYCREATE, "Target mailbox does not exist");
            case OVER_QUOTA -> Reply.no(OVERQUOTA, "Quota exceeded");
            case PERMISSION_DENIED -> Reply.no(NOPERM, "Permission denied");
            case TOO_BIG -> Reply.no(TOOBIG, "Message is too large");
            case USE_REFUSED -> Reply.no(USEATTR, reason(refusal));
            // Neither OK nor NO would be right: the client has to reconnect. RFC 9051 §7.1.5
            case OUTCOME_UNKNOWN ->
                    new Reply.Disconnect(
                            Status.bye(UNAVAILABLE, "Outcome unknown; reconnect and check"));
            case UNAVAILABLE -> unavailable(refusal);
        };
    }

    private static Reply unavailable(MailException refusal) {
        if (refusal.isDiskFull()) {
            return Reply.no(UNAVAILABLE, reason(refusal));
        }
        long seconds = refusal.retryAfter().toSeconds();
        return Reply.no(UNAVAILABLE, "Temporarily unavailable; retry in " + seconds + " seconds");
    }

    /**
     * For errors with many causes. The texts of refusals are fixed, and have nothing of the mail.
     */
    private static String reason(MailException refusal) {
        return Objects.requireNonNullElse(refusal.getMessage(), "Refused");
    }
}
