package io.culver.imap.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.imap.protocol.Exchange;
import io.culver.imap.protocol.LoginConfig;
import io.culver.imap.protocol.SessionlessMechanism;
import io.culver.model.Secret;
import java.util.Optional;

/** LOGIN, for clients without PLAIN: asks for the name, and then for the password. */
public final class LoginMechanism implements SessionlessMechanism {

    private final LoginConfig config;

    public LoginMechanism(LoginConfig config) {
        this.config = config;
    }

    @Override
    public String name() {
        return "LOGIN";
    }

    @Override
    public Exchange begin() {
        return new Questions();
    }

    /** The questions are those that existing clients know. */
    private final class Questions implements Exchange {

        private Optional<String> user = Optional.empty();

        @Override
        public String firstChallenge() {
            return "Username:";
        }

        @Override
        public Step respond(byte[] response) {
            if (user.isPresent()) {
                return PasswordClaim.of(user.get(), Secret.of(response), config);
            }
            user = Optional.of(new String(response, UTF_8));
            return new Challenge("Password:");
        }
    }
}
