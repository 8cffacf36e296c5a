package io.culver.mime;

/**
 * A folded text that is being written. Each sequence of white space becomes one space, and the text
 * grows to a few times its length at most.
 */
final class FoldedLine {
    /** The longest replacement of ordinary characters, such as {@code …} and {@code ﬃ}. */
    static final int SHORT = 3;

    /** Room for long replacements in a short text, such as one that is searched for. */
    private static final int ROOM_LEAST = 128;

    /** The range of all white space beyond ASCII. */
    private static final int FIRST_WIDE_SPACE = 0x1680;

    private static final int LAST_WIDE_SPACE = 0x3000;

    private final StringBuilder line;
    private int room;
    private boolean isAfterSpace;

    /**
     * @param length of the text that is folded
     */
    FoldedLine(int length) {
        line = builderFor(length);
        room = length / 2 + ROOM_LEAST;
    }

    /** Folding often adds a few characters, for which a full builder would double. */
    static StringBuilder builderFor(int length) {
        return new StringBuilder(length + length / 16);
    }

    /**
     * Appends the replacement of a character. Some stand for whole words, U+FDFA for 18 characters.
     * Where a text has little else, the later ones stay as they are.
     */
    void replace(int c, String replacement) {
        if (replacement.length() <= SHORT) {
            append(replacement);
        } else if (replacement.length() <= room) {
            room -= replacement.length();
            append(replacement);
        } else {
            append(c);
        }
    }

    void append(String text) {
        for (int i = 0; i < text.length(); i++) {
            append(text.charAt(i));
        }
    }

    void append(int c) {
        boolean mayBeSpace = c <= ' ' || (c >= FIRST_WIDE_SPACE && c <= LAST_WIDE_SPACE);
        boolean isSpace = mayBeSpace && Character.isWhitespace(c);
        if (!isSpace || !isAfterSpace) {
            line.appendCodePoint(isSpace ? ' ' : c);
        }
        isAfterSpace = isSpace;
    }

    @Override
    public String toString() {
        return line.toString();
    }
}
