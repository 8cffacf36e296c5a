package io.culver.imap.base;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.protocol.Claim;
import io.culver.model.MailException;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import java.util.Optional;

/** Counts wrong guesses alike in all protocols. */
public final class Guesses {
    private Guesses() {}

    /** The request of a claim, which counts if it is a wrong guess. */
    public static LoginRequest throttled(
            Claim claim, LoginClient client, AdmissionControl admission) {
        Optional<LoginAttempt> attempt =
                claim.guessable().map(it -> admission.attempt(client.address(), claim.user(), it));
        if (attempt.isEmpty()) {
            return claim.toRequest(client);
        }
        try {
            return claim.toRequest(client).throttledAs(attempt.get());
        } catch (MailException invalid) { // such as an empty password, which counts, too
            Credential wrong = Credential.wrong(String.valueOf(invalid.getMessage()));
            return new LoginRequest(wrong, Optional.empty(), client, attempt);
        }
    }
}
