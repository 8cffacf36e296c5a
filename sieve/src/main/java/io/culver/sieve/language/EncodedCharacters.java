package io.culver.sieve.language;

import io.culver.sieve.syntax.Position;
import io.culver.sieve.syntax.SieveException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes <code>${hex:…}</code> and <code>${unicode:…}</code> in strings. RFC 5228 §2.4.2.4 */
public final class EncodedCharacters {
    private static final Pattern ENCODED =
            Pattern.compile("\\$\\{(hex|unicode):([0-9a-f \t\r\n]++)}", Pattern.CASE_INSENSITIVE);
    private static final Pattern BLANK = Pattern.compile("[ \t\r\n]++");

    private EncodedCharacters() {}

    public static String decode(String text, Position at) {
        // Several sequences may form one character, so the result is decoded as a whole.
        var octets = new ByteArrayOutputStream();
        int done = 0;
        Matcher encoded = ENCODED.matcher(text);
        while (encoded.find()) {
            boolean isHex = encoded.group(1).equalsIgnoreCase("hex");
            String codes = encoded.group(2).strip();
            if (codes.isEmpty() || (isHex && longest(codes) > 2)) {
                continue;
            }
            octets.writeBytes(utf8(text.substring(done, encoded.start())));
            for (String code : BLANK.split(codes, -1)) {
                if (isHex) {
                    octets.write(Integer.parseInt(code, 16));
                } else {
                    octets.writeBytes(utf8(Character.toString(codePoint(code, at))));
                }
            }
            done = encoded.end();
        }
        if (done == 0) {
            return text;
        }
        octets.writeBytes(utf8(text.substring(done)));
        return octets.toString(StandardCharsets.UTF_8);
    }

    private static int longest(String codes) {
        return BLANK.splitAsStream(codes).mapToInt(String::length).max().orElse(0);
    }

    private static int codePoint(String code, Position at) {
        String digits = code.replaceFirst("^0+(?=.)", "");
        int point = digits.length() > 6 ? Integer.MAX_VALUE : Integer.parseInt(digits, 16);
        boolean isSurrogate = point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
        if (point > Character.MAX_CODE_POINT || isSurrogate) {
            throw new SieveException(at, "not a Unicode character: " + code);
        }
        return point;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
