package io.culver.imap.base;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Claim;
import io.culver.imap.protocol.LoginConfig;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import java.util.Optional;

/**
 * A name with a password.
 *
 * @param actingFor the user whose mail is requested; empty if it is the same
 */
record PasswordClaim(String actingFor, String user, Secret password) implements Claim {

    /** Splits a name if it has two parts: with {@code ada*bob}, bob logs in to the mail of ada. */
    static PasswordClaim of(String name, Secret password, LoginConfig config) {
        int end =
                config.actingSeparator().isEmpty()
                        ? -1
                        : name.lastIndexOf(config.actingSeparator());
        return end < 0
                ? new PasswordClaim("", name, password)
                : new PasswordClaim(name.substring(0, end), name.substring(end + 1), password);
    }

    @Override
    public Optional<Secret> guessable() {
        return Optional.of(password);
    }

    @Override
    public LoginRequest toRequest(LoginClient client) {
        var credential = Credential.password(Claim.loginName(user), checked());
        return new LoginRequest(credential, Claim.actingFor(actingFor), client);
    }

    private Secret checked() {
        if (password.length() == 0 || password.length() > FrontendLimits.PASSWORD) {
            throw Claim.failure("Wrong password");
        }
        return password;
    }
}
