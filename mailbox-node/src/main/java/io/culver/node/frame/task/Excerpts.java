package io.culver.node.frame.task;

import java.util.regex.Pattern;

/** Shortens texts from outside, so that a result with a hundred of them fits into its task. */
public final class Excerpts {
    /** How many problems a result lists. */
    public static final int MOST = 100;

    private static final int LENGTH = 200;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private Excerpts() {}

    public static String of(String text) {
        return of(text, LENGTH);
    }

    static String of(String text, int length) {
        return CONTROL.matcher(text.length() > length ? text.substring(0, length) + "..." : text)
                .replaceAll("?");
    }
}
