package io.culver.accounts.credential;

import io.culver.model.Octets;
import io.culver.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** Stands in for a one-time code, once. It has 80 random bits, so a quick hash protects it. */
final class RecoveryCode {
    /** Of one account. */
    static final int COUNT = 10;

    /** Four groups of four characters, with hyphens between them. */
    static final int LENGTH = 19;

    private static final String ALPHABET = "abcdefghijkmnpqrstuvwxyz23456789";

    private RecoveryCode() {}

    static String random(RandomGenerator random) {
        var code = new StringBuilder();
        for (int i = 1; i <= LENGTH; i++) {
            code.append(i % 5 == 0 ? '-' : ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return code.toString();
    }

    static Octets hash(String code) {
        return Octets.wrap(
                Sha256.create()
                        .digest(
                                code.toLowerCase(Locale.ROOT)
                                        .getBytes(StandardCharsets.ISO_8859_1)));
    }
}
