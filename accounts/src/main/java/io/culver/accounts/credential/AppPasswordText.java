package io.culver.accounts.credential;

import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * How app passwords are written: 25 characters of base32 in groups of five. Their 125 random bits
 * cannot be guessed from a plain SHA-256, so no slow password hash is needed.
 */
public final class AppPasswordText {
    /** RFC 4648 §6 */
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";

    private static final int LENGTH = 25;
    private static final int GROUP = 5;

    private AppPasswordText() {}

    /**
     * Returns a new password, such as {@code k3zqa-…}.
     *
     * @param random must be cryptographically secure
     */
    public static Secret generate(RandomGenerator random) {
        var text = new StringBuilder();
        for (int i = 0; i < LENGTH; i++) {
            if (i > 0 && i % GROUP == 0) {
                text.append('-');
            }
            text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return Secret.of(text.toString());
    }

    /**
     * The SHA-256 of the password in lower case, without hyphens and spaces. Empty if this cannot
     * be an app password.
     */
    public static Optional<Octets> digest(Secret password) {
        String text =
                new String(password.reveal(), StandardCharsets.ISO_8859_1)
                        .replace("-", "")
                        .replace(" ", "")
                        .toLowerCase(Locale.ROOT);
        if (text.length() != LENGTH || text.chars().anyMatch(c -> ALPHABET.indexOf(c) < 0)) {
            return Optional.empty();
        }
        MessageDigest sha256 = Sha256.create();
        return Optional.of(Octets.wrap(sha256.digest(text.getBytes(StandardCharsets.US_ASCII))));
    }
}
