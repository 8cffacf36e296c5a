package io.culver.imap.extension.oauth;

import io.culver.imap.protocol.Claim;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import java.util.Locale;
import java.util.Optional;

/**
 * An access token.
 *
 * @param user the user whose mail is requested; empty stands for the token's own user
 * @param token empty if the message has none
 * @param error the JSON object for a client whose token is not accepted
 */
record TokenClaim(String user, Secret token, String error) implements Claim {

    private static final char SEPARATOR = '\1';
    private static final String AUTHORIZATION = "auth=";
    private static final String BEARER = "bearer ";

    /**
     * Reads the token of a message, which both mechanisms write as an HTTP header: {@code
     * auth=Bearer TOKEN} between two octets of value 1. RFC 7628 §3.1
     */
    static TokenClaim of(String user, String message, String error) {
        for (String pair : message.split(String.valueOf(SEPARATOR), -1)) {
            String value = pair.substring(Math.min(pair.length(), AUTHORIZATION.length()));
            if (pair.startsWith(AUTHORIZATION)
                    && value.toLowerCase(Locale.ROOT).startsWith(BEARER)) {
                return new TokenClaim(
                        user, Secret.of(value.substring(BEARER.length()).strip()), error);
            }
        }
        return new TokenClaim(user, Secret.of(""), error);
    }

    @Override
    public LoginRequest toRequest(LoginClient client) {
        if (token.length() == 0) {
            throw Claim.failure("No token");
        }
        return new LoginRequest(Credential.token(token), Claim.actingFor(user), client);
    }

    @Override
    public Optional<String> errorChallenge() {
        return Optional.of(error);
    }
}
