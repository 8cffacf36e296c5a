package io.culver.accounts.password;

import io.culver.model.Secret;
import io.culver.model.Utf8;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The normalized form of passwords. It is needed because keyboards encode the same character
 * differently. RFC 8265 §4.2
 */
public final class OpaqueString {
    private static final Pattern SPACE = Pattern.compile("\\p{Zs}");
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private OpaqueString() {}

    /** Normalizes a password, which is read as by {@link #inUtf8}. */
    public static Secret of(Secret password) {
        return normalized(text(password));
    }

    /**
     * The same password in UTF-8. One that is not in UTF-8 is read as Windows-1252, which some
     * programs send. That has all letters of ISO 8859-1, and more, such as the euro sign.
     */
    public static Secret inUtf8(Secret password) {
        return Secret.of(text(password));
    }

    /**
     * The forms of which a stored hash may have been made, the likeliest first. Other systems hash
     * the octets as they come, and Culver up to version 0.4 read them as ISO 8859-1.
     */
    static List<Secret> hashedForms(Secret password) {
        Secret former =
                normalized(Utf8.decode(password.reveal()).orElseGet(() -> latin1(password)));
        return Stream.of(of(password), former, password).distinct().toList();
    }

    private static Secret normalized(String text) {
        String spaced = SPACE.matcher(text).replaceAll(" ");
        return Secret.of(Normalizer.normalize(spaced, Normalizer.Form.NFC));
    }

    private static String text(Secret password) {
        return Utf8.decode(password.reveal()).orElseGet(() -> windows(password));
    }

    private static String latin1(Secret password) {
        return new String(password.reveal(), StandardCharsets.ISO_8859_1);
    }

    /** Five octets have no character. They keep their values, so that passwords stay distinct. */
    private static String windows(Secret password) {
        byte[] octets = password.reveal();
        char[] text = new String(octets, WINDOWS).toCharArray();
        for (int i = 0; i < text.length; i++) {
            if (text[i] == '\uFFFD') {
                text[i] = (char) Byte.toUnsignedInt(octets[i]);
            }
        }
        return new String(text);
    }
}
