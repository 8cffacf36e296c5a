package io.culver.model.login;

import io.culver.model.LoginName;
import java.util.Optional;

/**
 * A login that a client requests.
 *
 * @param actingFor the user whose mail is requested, if it is not the one whose credential this is.
 *     RFC 4616 §2 calls it the authorization identity.
 * @param attempt empty if the login is not throttled: the credential cannot be guessed, or a front
 *     end of 0.7 trusts the client
 */
public record LoginRequest(
        Credential credential,
        Optional<LoginName> actingFor,
        LoginClient client,
        Optional<LoginAttempt> attempt) {

    /** A login that is not throttled. */
    public LoginRequest(Credential credential, Optional<LoginName> actingFor, LoginClient client) {
        this(credential, actingFor, client, Optional.empty());
    }

    public LoginRequest throttledAs(LoginAttempt counted) {
        return new LoginRequest(credential, actingFor, client, Optional.of(counted));
    }

    /** Whether a password comes from a trusted network. */
    public boolean isTrusted() {
        return attempt.map(it -> it.limits().isTrusted())
                .orElseGet(() -> credential.user().isPresent());
    }

    /** This login at an MTA. */
    public LoginRequest sending() {
        return new LoginRequest(credential, actingFor, client.sending(), attempt);
    }

    /**
     * Sends logins with the same name or credential to the same node: it has the user's wrong
     * passwords, and caches the credentials that it has verified.
     */
    public String routingKey() {
        return attempt.map(LoginAttempt::user)
                .or(() -> credential.user().map(user -> user.unicode().value()))
                .orElseGet(() -> String.valueOf(credential.parts().hashCode()));
    }
}
