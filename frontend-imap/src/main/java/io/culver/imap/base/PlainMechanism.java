package io.culver.imap.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.imap.protocol.Exchange;
import io.culver.imap.protocol.LoginConfig;
import io.culver.imap.protocol.SessionlessMechanism;
import io.culver.model.Secret;
import java.util.Arrays;

/** PLAIN: {@code message = [authzid] UTF8NUL authcid UTF8NUL passwd} RFC 4616 §2 */
public final class PlainMechanism implements SessionlessMechanism {

    private final LoginConfig config;

    public PlainMechanism(LoginConfig config) {
        this.config = config;
    }

    @Override
    public String name() {
        return "PLAIN";
    }

    @Override
    public Exchange begin() {
        return this::claim;
    }

    /** A malformed message has no user, so the login fails like one with a wrong password. */
    PasswordClaim claim(byte[] message) {
        int first = indexOfNul(message, 0);
        int second = indexOfNul(message, first + 1);
        boolean isWellFormed =
                first < message.length
                        && second < message.length
                        && indexOfNul(message, second + 1) == message.length;
        if (!isWellFormed) {
            return new PasswordClaim("", "", Secret.of(""));
        }
        String actingFor = new String(message, 0, first, UTF_8);
        String user = new String(message, first + 1, second - first - 1, UTF_8);
        Secret password = Secret.of(Arrays.copyOfRange(message, second + 1, message.length));
        return actingFor.isEmpty()
                ? PasswordClaim.of(user, password, config)
                : new PasswordClaim(actingFor, user, password);
    }

    private static int indexOfNul(byte[] octets, int from) {
        int at = from;
        while (at < octets.length && octets[at] != 0) {
            at++;
        }
        return Math.min(at, octets.length);
    }
}
