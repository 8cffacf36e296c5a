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
    default LoginResult logIn(LoginRequest login) {
        return logIn(login, false);
    }

    /**
     * The same.
     *
     * @param needsNameForm whether {@link Account#ownNameForm} follows, which then mostly needs no
     *     call
     */
    LoginResult logIn(LoginRequest login, boolean needsNameForm);

    /** Begins a login by SCRAM. Unknown users get a challenge, too. */
    ScramChallenge beginScram(LoginName user);
}
