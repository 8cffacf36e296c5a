package io.culver.accounts.source;

import io.culver.model.login.Credential;

/** Checks one kind of credential, such as access tokens or certificates. Thread-safe. */
@FunctionalInterface
public interface LoginMethod {
    /**
     * Returns the user whose credential this is. Fails with {@code AUTHENTICATION_FAILED} and a
     * reason for the log; with {@code UNAVAILABLE} if the credential cannot be checked.
     */
    ExternalUser verify(Credential credential);
}
