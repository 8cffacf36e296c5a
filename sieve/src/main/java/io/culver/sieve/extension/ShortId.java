package io.culver.sieve.extension;

import io.culver.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Makes the ids that {@code duplicate} and {@code vacation} remember, from texts of any length. */
final class ShortId {
    private ShortId() {}

    /**
     * The SHA-256 of the texts and their lengths, so that {@code "ab", "c"} differs from {@code
     * "a", "bc"}.
     */
    static String of(String... texts) {
        MessageDigest digest = Sha256.create();
        for (String text : texts) {
            byte[] octets = text.getBytes(StandardCharsets.UTF_8);
            digest.update((octets.length + ":").getBytes(StandardCharsets.US_ASCII));
            digest.update(octets);
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
