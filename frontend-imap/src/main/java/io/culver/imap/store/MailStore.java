package io.culver.imap.store;

import io.culver.model.LoginName;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;

/** The store of all accounts' mail. */
public interface MailStore {

    /**
     * Returns the account whose mail was requested, or how long the login must wait. Fails with
     * AUTHENTICATION_FAILED for an unknown user as for a wrong credential.
     */
    LoginResult logIn(LoginRequest login);

    /** Begins a login by SCRAM. Unknown users get a challenge, too. */
    ScramChallenge beginScram(LoginName user);
}
