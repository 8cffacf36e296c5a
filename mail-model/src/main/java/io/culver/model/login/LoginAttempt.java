package io.culver.model.login;

import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A login with a password, as throttling counts it.
 *
 * @param user the login name with its domain in Unicode; empty for all invalid names
 * @param address the client's IPv4 address, or the /48 network of its IPv6 address
 * @param network the wider network in which a device usually moves
 * @param password a hash of the password. Store only its {@link #fingerprint}: passwords can be
 *     tried against the hash.
 */
public record LoginAttempt(
        String user, String address, String network, Secret password, ThrottleLimits limits) {

    /** How an attempt ended. */
    public enum Outcome {
        RIGHT,
        WRONG,
        /** The password was not checked, the result is unknown, or its domain is suspended. */
        UNCHECKED
    }

    /**
     * An attempt with this password.
     *
     * @param written the user's name as the client wrote it
     */
    public static LoginAttempt of(
            String written, InetAddress client, Secret password, ThrottleLimits limits) {
        String user = normalized(written);
        byte[] salt = (user + '\0').getBytes(StandardCharsets.UTF_8);
        return new LoginAttempt(
                user,
                Network.ofSite(client).toString(),
                Network.around(client).toString(),
                Secret.of(hash(salt, password)),
                limits);
    }

    private static String normalized(String user) {
        try {
            return new LoginName(user).unicode().value();
        } catch (IllegalArgumentException invalid) {
            return "";
        }
    }

    /**
     * Checks the password, and reports the outcome however the check ends.
     *
     * @param check fails with {@code AUTHENTICATION_FAILED} if the password is wrong
     */
    public <T> T check(Supplier<T> check, Consumer<Outcome> onEnd) {
        Outcome outcome = Outcome.UNCHECKED;
        try {
            T result = check.get();
            outcome = Outcome.RIGHT;
            return result;
        } catch (MailException refusal) {
            outcome = isGuess(refusal) ? Outcome.WRONG : outcome;
            throw refusal;
        } finally {
            onEnd.accept(outcome);
        }
    }

    /**
     * A node that is too busy to hash still accepts a password that it remembers, so its refusal
     * answers a guess. From a trusted network, a guesser could keep it that busy.
     */
    private boolean isGuess(MailException refusal) {
        return refusal.error() == MailError.AUTHENTICATION_FAILED
                ? !refusal.has(Cause.SUSPENDED_DOMAIN)
                : limits.isTrusted() && refusal.has(Cause.TOO_MANY_LOGINS);
    }

    /**
     * A short digest by which a repeated password is recognized.
     *
     * @param key random; it must never leave the memory of this process
     */
    public long fingerprint(Secret key) {
        return ByteBuffer.wrap(hash(key.reveal(), password)).getLong();
    }

    private static byte[] hash(byte[] salt, Secret secret) {
        MessageDigest hash = Sha256.create();
        hash.update(salt);
        return hash.digest(secret.reveal());
    }
}
