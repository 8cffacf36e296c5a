package io.culver.model;

import java.text.Normalizer;

/**
 * Unicode's normalization in linear time. Java sorts each run of combining marks in quadratic time,
 * so very long runs are cut, as in the stream-safe format of UAX #15, §13.
 */
public final class Normalization {
    /** More marks in a row than any name of a mailbox or user can have. No writing has even 30. */
    static final int MARKS = 160;

    /** The further pieces of a longer run. */
    static final int LATER_MARKS = 30;

    /** The first combining mark. */
    private static final char FIRST_MARK = '\u0300';

    private Normalization() {}

    public static String of(CharSequence text, Normalizer.Form form) {
        if (text.length() <= MARKS) {
            return Normalizer.normalize(text, form);
        }
        var normal = new StringBuilder(text.length());
        int start = 0;
        int marks = 0;
        int at = 0;
        while (at < text.length()) {
            int c = Character.codePointAt(text, at);
            marks = isMark(c) ? marks + 1 : 0;
            if (marks > MARKS) {
                normal.append(Normalizer.normalize(text.subSequence(start, at), form));
                start = at;
                marks = MARKS - LATER_MARKS + 1;
            }
            at += Character.charCount(c);
        }
        return normal.append(Normalizer.normalize(text.subSequence(start, at), form)).toString();
    }

    /** The two half-width signs are letters, but decompose to marks. */
    private static boolean isMark(int c) {
        if (c < FIRST_MARK) {
            return false;
        }
        int type = Character.getType(c);
        return type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || c == 0xFF9E
                || c == 0xFF9F;
    }
}
