package io.culver.imap.protocol;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import java.util.Optional;

/** What a client sent to log in, not yet checked. */
public non-sealed interface Claim extends Exchange.Step {

    /** The user's name as the client wrote it; empty if it sent none. */
    String user();

    /** What others may guess to log in as this user; empty if there is no use in guessing. */
    default Optional<Secret> guessable() {
        return Optional.empty();
    }

    /**
     * The request to the mailbox service.
     *
     * @throws MailException AUTHENTICATION_FAILED if nobody can log in with this
     */
    LoginRequest toRequest(LoginClient client);

    /** A last challenge before a login fails. The client's response to it has no meaning. */
    default Optional<String> errorChallenge() {
        return Optional.empty();
    }

    /** A last challenge before a login succeeds, by which the client checks the server. */
    default Optional<String> finalChallenge(Identity identity) {
        return Optional.empty();
    }

    /** The login name that a client wrote. */
    static LoginName loginName(String written) {
        try {
            return new LoginName(written);
        } catch (IllegalArgumentException invalid) {
            throw failure("Unknown user");
        }
    }

    /** The user that a client wants to act for. Empty stands for the user who logs in. */
    static Optional<LoginName> actingFor(String written) {
        return written.isEmpty() ? Optional.empty() : Optional.of(loginName(written));
    }

    /**
     * The refusal of wrong credentials.
     *
     * @param reason for the log; the client does not see it
     */
    static MailException failure(String reason) {
        return new MailException(MailError.AUTHENTICATION_FAILED, reason);
    }
}
