package io.culver.model.sieve;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Writes any text as lines that mail can carry. RFC 5322 §2.1.1 */
public final class MailLines {
    /** Octets that a line may have, without its end. */
    public static final int OCTETS_MAX = 998;

    /** Characters that a line should have. A line with encoded words must not have more. */
    private static final int USUAL = 76;

    private static final String WORD_START = "=?UTF-8?Q?";
    private static final String WORD_END = "?=";
    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("=").withUpperCase();

    private static final Pattern FOLD = Pattern.compile("\r?\n(?=[ \t])");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}++");
    private static final Pattern BEFORE_SPACES = Pattern.compile("(?<! )(?= )");

    private MailLines() {}

    /** A field with an unstructured value, in ASCII, with its line end. RFC 5322 §3.2.5 */
    public static String field(String name, String value) {
        String text = oneLine(value);
        String plain = folded(name, text);
        return fits(text, plain) ? plain : folded(name, encoded(name, text));
    }

    /**
     * A field with one address, which is written as it is, and with its line end. RFC 5322 §3.4
     *
     * @param displayName may be empty
     */
    public static String addressField(String name, String displayName, String address) {
        String text = oneLine(displayName);
        if (text.isEmpty()) {
            return name + ": " + address + "\r\n";
        }
        String phrase =
                text.matches("[A-Za-z0-9 -]*")
                        ? text
                        : '"' + text.replaceAll("[\"\\\\]", "\\\\$0") + '"';
        String plain = folded(name, phrase + " <" + address + ">");
        return fits(text, plain) ? plain : folded(name, encoded(name, text) + " <" + address + ">");
    }

    private static String oneLine(String text) {
        return CONTROL.matcher(FOLD.matcher(text).replaceAll("")).replaceAll(" ").strip();
    }

    private static boolean fits(String text, String field) {
        return text.chars().allMatch(c -> c < 0x80)
                && field.lines().allMatch(line -> line.length() <= OCTETS_MAX);
    }

    /** Breaks long lines before spaces. */
    public static String folded(String name, String value) {
        var field = new StringBuilder(name).append(": ");
        int lineStart = 0;
        for (String word : BEFORE_SPACES.split(value, -1)) {
            if (word.startsWith(" ") && field.length() - lineStart + word.length() > USUAL) {
                lineStart = field.append("\r\n").length();
            }
            field.append(word);
        }
        return field.append("\r\n").toString();
    }

    /** Encoded words that are valid in phrases, too. RFC 2047 §4.2, §5 */
    public static String encoded(String name, String text) {
        var words = new StringBuilder(WORD_START);
        int column = name.length() + ": ".length() + WORD_START.length();
        for (int point : text.codePoints().toArray()) {
            String next = encoded(point);
            boolean isFirst = words.length() == WORD_START.length();
            if (!isFirst && column + next.length() + WORD_END.length() > USUAL) {
                words.append(WORD_END).append(' ').append(WORD_START);
                column = 1 + WORD_START.length();
            }
            words.append(next);
            column += next.length();
        }
        return words.append(WORD_END).toString();
    }

    private static String encoded(int point) {
        String character = Character.toString(point);
        if (point < 0x80 && (Character.isLetterOrDigit(point) || "!*+-/".contains(character))) {
            return character;
        }
        return point == ' ' ? "_" : ESCAPES.formatHex(character.getBytes(UTF_8));
    }

    /**
     * Breaks a line into lines of at most {@code width} characters, at spaces where it has any.
     * Control characters become spaces.
     */
    public static List<String> wrap(String line, int width) {
        String text = oneLine(line);
        List<String> lines = new ArrayList<>();
        int start = 0;
        while (text.length() - start > width) {
            int space = text.substring(start, start + width + 1).lastIndexOf(' ');
            int end = start + (space > 0 ? space : width);
            end -= Character.isLowSurrogate(text.charAt(end)) ? 1 : 0;
            lines.add(text.substring(start, end));
            start = space > 0 ? end + 1 : end;
        }
        lines.add(text.substring(start));
        return lines;
    }
}
