package io.culver.proto.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text from outside, as log lines may contain it. */
public final class LogText {
    private static final Pattern INVISIBLE = Pattern.compile("[^\\p{L}\\p{M}\\p{N}\\p{P}\\p{S} ]");
    private static final Pattern NOT_ASCII = Pattern.compile("[^ -~]");
    private static final HexFormat HEX = HexFormat.of().withPrefix("\\x").withUpperCase();

    /** Characters that could end a log line or a value, or change the direction of the text. */
    private static final Pattern UNSAFE =
            Pattern.compile("[^\\p{L}\\p{M}\\p{N}\\p{P}\\p{S} ]|[\"\\\\]");

    private LogText() {}

    /**
     * Octets without loss, as UTF-8 if they are that. Unsafe ones are written as {@code \x1B}. A
     * quote after an equals sign gets a backslash, so that nothing looks like a fact of the line.
     *
     * @param octets one character for each
     */
    public static String escaped(String octets) {
        byte[] encoded = octets.getBytes(ISO_8859_1);
        String decoded = new String(encoded, UTF_8);
        boolean isUtf8 = Arrays.equals(encoded, decoded.getBytes(UTF_8));
        Charset charset = isUtf8 ? UTF_8 : ISO_8859_1;
        return (isUtf8 ? INVISIBLE : NOT_ASCII)
                .matcher(isUtf8 ? decoded : octets)
                .replaceAll(
                        it -> Matcher.quoteReplacement(HEX.formatHex(it.group().getBytes(charset))))
                .replace("=\"", "=\\\"");
    }

    /** The first characters of a text, with a question mark for each unsafe one. */
    public static String of(String text, int maxLength) {
        int length = Math.min(text.length(), maxLength);
        String shown = text.substring(0, length);
        return isPlain(shown) ? shown : UNSAFE.matcher(shown).replaceAll("?");
    }

    /** Nearly all texts are; the pattern would take a twentieth of a login's time. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return false;
            }
        }
        return true;
    }
}
