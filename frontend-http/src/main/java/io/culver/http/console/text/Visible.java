package io.culver.http.console.text;

import java.util.Locale;

/**
 * Replaces the characters that would break a line, hide, or reorder their neighbours. Joiners stay,
 * because Persian, Indic scripts and emoji need them.
 */
final class Visible {
    /** Unicode has a picture for each C0 control, in their order. */
    private static final int FIRST_PICTURE = 0x2400;

    private Visible() {}

    static String of(String text) {
        var visible = new StringBuilder(text.length());
        text.codePoints().forEach(c -> append(visible, c));
        return visible.toString();
    }

    private static void append(StringBuilder visible, int c) {
        if (c < ' ') {
            visible.appendCodePoint(FIRST_PICTURE + c);
        } else if (Character.isISOControl(c) || isInvisible(c)) {
            visible.append(String.format(Locale.ROOT, "[U+%04X]", c));
        } else {
            visible.appendCodePoint(c);
        }
    }

    private static boolean isInvisible(int c) {
        return c == 0x061C // Arabic letter mark
                || c == 0x200B // zero width space
                || c == 0x200E // left-to-right mark
                || c == 0x200F // right-to-left mark
                || (c >= 0x2028 && c <= 0x202E) // separators, embeddings, overrides
                || (c >= 0x2066 && c <= 0x2069) // isolates
                || c == 0xFEFF;
    }
}
