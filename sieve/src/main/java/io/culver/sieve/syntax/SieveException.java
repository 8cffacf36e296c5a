package io.culver.sieve.syntax;

import java.util.regex.Pattern;

/**
 * An error in a script, found when it is parsed or when it runs. Its message has the position and
 * may be shown to the user.
 */
public final class SieveException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Characters of an error's text, which may quote the script; the rest is cut. */
    private static final int TEXT_MAX = 500;

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}++");

    private final boolean isIncluded;

    public SieveException(Position position, String text) {
        this(position + ": " + cut(text), false);
    }

    private SieveException(String message, boolean isIncluded) {
        super(message, null, false, false);

        this.isIncluded = isIncluded;
    }

    /** The same error, as one of an included script. */
    public SieveException in(String script) {
        return isIncluded
                ? this
                : new SieveException("in \"" + cut(script) + "\", " + getMessage(), true);
    }

    private static String cut(String text) {
        String shown = text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
        return CONTROL.matcher(shown).replaceAll(" ");
    }
}
