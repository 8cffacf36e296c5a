package io.culver.mime.text;

import io.culver.model.Computing;
import java.util.BitSet;

/** Searches a text for a part, in a time that is linear in their lengths. */
public final class Substrings {
    /** The JDK's search is faster, but its worst case is the product of both lengths. */
    private static final int SHORT = 64;

    private Substrings() {}

    static boolean contains(String text, String part) {
        if (part.length() <= SHORT) {
            return text.contains(part);
        }
        return part.length() <= text.length() && containsLong(text, part);
    }

    /** The algorithm of Knuth, Morris and Pratt. */
    private static boolean containsLong(String text, String part) {
        return !starts(text, part, 1).isEmpty();
    }

    /** The offsets at which a part that is not empty begins, also where it overlaps itself. */
    public static BitSet starts(String text, String part) {
        Computing.giveWay();
        return starts(text, part, Integer.MAX_VALUE);
    }

    private static BitSet starts(String text, String part, int most) {
        int[] borders = new int[part.length()];
        for (int i = 1; i < part.length(); i++) {
            borders[i] = matched(part, borders, borders[i - 1], part.charAt(i));
        }
        var starts = new BitSet();
        int found = 0;
        int matched = 0;
        for (int i = 0; i < text.length() && found < most; i++) {
            matched = matched(part, borders, matched, text.charAt(i));
            if (matched == part.length()) {
                starts.set(i + 1 - matched);
                found++;
                matched = borders[matched - 1];
            }
        }
        return starts;
    }

    /** How many first characters of the part match after one more character of the text. */
    private static int matched(String part, int[] borders, int before, char next) {
        int matched = before;
        while (matched > 0 && next != part.charAt(matched)) {
            matched = borders[matched - 1];
        }
        return next == part.charAt(matched) ? matched + 1 : matched;
    }
}
