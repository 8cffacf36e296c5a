package io.culver.transfer.list;

import io.culver.transfer.InvalidInputException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Decodes a file that an editor or a spreadsheet has saved: in UTF-8 or UTF-16. */
public final class TextFile {
    /** Byte order marks, also those of joined files, and the end-of-file mark of DOS. */
    private static final Pattern MARKS = Pattern.compile("(?m)^\uFEFF+|\\x1A\\z");

    private TextFile() {}

    /**
     * Returns the text of a file.
     *
     * @param file its name, for the user
     * @throws InvalidInputException if the file is in neither UTF-8 nor UTF-16
     */
    public static String decode(byte[] octets, Path file) {
        return decode(octets, file.toString());
    }

    static String decode(byte[] octets, String file) {
        try {
            String text = charset(octets).newDecoder().decode(ByteBuffer.wrap(octets)).toString();
            if (text.indexOf('\0') < 0) {
                return MARKS.matcher(text).replaceAll("");
            }
        } catch (CharacterCodingException _) {
            // Code pages cannot be told apart, and a wrong guess would change passwords.
        }
        throw new InvalidInputException(
                file + " is not in UTF-8: save it so, in a spreadsheet as \"CSV UTF-8\"");
    }

    /**
     * Recognizes UTF-16 by its byte order mark, or by the zero octet of an ASCII character at the
     * beginning.
     */
    private static Charset charset(byte[] octets) {
        if (octets.length < 2) {
            return StandardCharsets.UTF_8;
        }
        if (octets[0] == 0 || octets[0] == (byte) 0xFE) {
            return StandardCharsets.UTF_16BE;
        }
        return octets[1] == 0 || octets[0] == (byte) 0xFF
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }
}
