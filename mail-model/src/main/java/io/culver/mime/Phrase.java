package io.culver.mime;

/**
 * A sequence of words without their quotes: a {@code phrase}, {@code local-part} or {@code domain}.
 * RFC 5322 §3.2.5
 */
final class Phrase {
    private final StringBuilder spaced = new StringBuilder();
    private final StringBuilder joined = new StringBuilder();

    /** Parses words up to one of these characters outside of quotes, comments and brackets. */
    void read(FieldCursor in, String ends) {
        while (true) {
            boolean gap = in.space();
            if (in.atEnd() || ends.indexOf(in.peek()) >= 0) {
                return;
            }
            if (gap && !spaced.isEmpty()) {
                spaced.append(' ');
            }
            add(word(in, ends));
        }
    }

    private static String word(FieldCursor in, String ends) {
        return switch (in.peek()) {
            case '"' -> in.quoted();
            case '[' -> in.literal();
            default -> in.next() + in.until(" \t(\"[" + ends);
        };
    }

    private void add(String word) {
        spaced.append(word);
        joined.append(word);
    }

    /** The words, separated by single spaces where white space or comments were. */
    String text() {
        return spaced.toString();
    }

    /** The words without spaces between them, as in an address. */
    String joined() {
        return joined.toString();
    }
}
