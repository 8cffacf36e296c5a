package io.culver.lmtp.auth;

import io.culver.model.LoginName;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;

/** Checks the logins of users who want to send mail. */
public interface Senders {
    /**
     * Returns who logs in, or how long the login must wait. Fails with {@code
     * AUTHENTICATION_FAILED} for an unknown user as for a wrong credential.
     *
     * @param hasWaited whether the login has waited as the previous result required
     */
    Result logIn(LoginRequest login, boolean hasWaited);

    /** Begins a login by SCRAM. Unknown users get a challenge, too. */
    ScramChallenge beginScram(LoginName user);

    /** The response to a login, unless its credential is wrong. */
    sealed interface Result {}

    /** The user may send. */
    record Accepted(Identity identity) implements Result {}

    /** The password has not been checked, because of earlier wrong ones. */
    record Held(LoginDelay delay) implements Result {}
}
