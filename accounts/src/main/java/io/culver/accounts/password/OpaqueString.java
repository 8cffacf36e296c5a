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

    /** Normalizes a password. Returns it unchanged if it is not UTF-8. */
    public static Secret of(Secret password) {
        String text;
        try {
            text =
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(password.reveal()))
                            .toString();
        } catch (CharacterCodingException notText) {
            return password;
        }
        String spaced = SPACE.matcher(text).replaceAll(" ");
        return Secret.of(Normalizer.normalize(spaced, Normalizer.Form.NFC));
    }
}
