package io.culver.search.extract.worker;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes words searchable that a document breaks at the end of a line. */
final class Hyphenation {
    private static final Pattern BREAK =
            Pattern.compile(
                    "[-\u00AD\u2010](?<=[\\p{L}\\p{N}].) {0,4}+\r?\n\\s{0,8}+(?=[\\p{L}\\p{N}])");

    /** The characters on each side, so that phrases are found, too. */
    private static final int CONTEXT = 32;

    private Hyphenation() {}

    /** Receives lines. */
    interface Lines {
        void accept(String lines) throws IOException;
    }

    /**
     * Passes on each such place with and without its hyphen, as only a dictionary could tell
     * "can-cel" from "well-known".
     *
     * @param charsMax of the lines that are passed on at a time
     */
    static void eachJoined(String text, int charsMax, Lines lines) throws IOException {
        var joined = new StringBuilder();
        for (Matcher found = BREAK.matcher(text); found.find(); ) {
            String before = text.substring(edge(text, found.start(), -1), found.start());
            String after = text.substring(found.end(), edge(text, found.end(), 1));
            joined.append('\n').append(before).append(after);
            joined.append('\n').append(before).append('-').append(after);
            if (joined.length() > charsMax / 2) {
                lines.accept(joined.toString());
                joined.setLength(0);
            }
        }
        lines.accept(joined.toString());
    }

    /** Where the context ends in a direction: between words, unless they are very long. */
    private static int edge(String text, int from, int step) {
        int at = Math.clamp(from + (long) step * CONTEXT, 0, text.length());
        for (int i = 0;
                i < CONTEXT
                        && at > 0
                        && at < text.length()
                        && !Character.isWhitespace(text.charAt(at));
                i++) {
            at += step;
        }
        return at > 0 && at < text.length() && Character.isLowSurrogate(text.charAt(at))
                ? at - 1
                : at;
    }
}
