package io.culver.accounts.password;

import io.culver.model.Secret;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * The normalized form of passwords. It is needed because keyboards encode the same character
 * differently. RFC 8265 §4.2
 */
public final class OpaqueString {
    private static final Pattern SPACE = Pattern.compile("\\p{Zs}");

    private OpaqueString() {}

    /** Normalizes a password, which is read as by {@link #inUtf8}. */
    public static Secret of(Secret password) {
        String spaced = SPACE.matcher(text(password)).replaceAll(" ");
        return Secret.of(Normalizer.normalize(spaced, Normalizer.Form.NFC));
    }

    /**
     * The same password in UTF-8. One that is not in UTF-8 is read as ISO 8859-1, which some
     * programs send.
     */
    public static Secret inUtf8(Secret password) {
        return Secret.of(text(password));
    }

    private static String text(Secret password) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(password.reveal()))
                    .toString();
        } catch (CharacterCodingException _) {
            return new String(password.reveal(), StandardCharsets.ISO_8859_1);
        }
    }
}
