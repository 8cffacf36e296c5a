package io.culver.sieve.syntax;

/**
 * The limits on scripts. Unless noted, a script that exceeds one ends with a {@link
 * SieveException}.
 */
public final class SieveLimits {

    // Text

    /**
     * Characters of one script. Its parsed form takes up to about 30 octets of heap per character.
     */
    public static final int SCRIPT_CHARS_MAX = 256 << 10;

    /** Nested blocks, and nested tests. RFC 5228 requires 15. */
    public static final int DEPTH_MAX = 32;

    /** Commands and tests of one script. */
    public static final int COMMANDS_MAX = 10_000;

    // Run

    /**
     * Ids that {@code duplicate} records in one run. The limits that operators set are in {@code
     * RunLimits}.
     */
    public static final int SEEN_IDS_MAX = 32;

    /** Characters of a text after its variables are replaced. */
    public static final int EXPANDED_CHARS_MAX = 256 << 10;

    /** Levels of included scripts, as in Pigeonhole. */
    public static final int INCLUDE_DEPTH_MAX = 10;

    /** Characters of all scripts that one run includes. */
    public static final int INCLUDED_CHARS_MAX = 1 << 20;

    /** Flags that a script can set on a message or in a variable. */
    public static final int FLAGS_MAX = 100;

    /** The octets of HTML in which {@code extracttext} looks for its first characters. */
    public static final int HTML_OCTETS_MAX = 4 << 20;

    // Regular expressions

    /** Elements of a regular expression, if each counted repetition is written out. */
    public static final int REGEX_SIZE_MAX = 10_000;

    /** Those of them that are not plain characters. The library recurses once for each. */
    public static final int REGEX_OPERATORS_MAX = 2500;

    /** The highest count of a repetition, as in RE2. POSIX requires 255. */
    public static final int REGEX_COUNT_MAX = 1000;

    // Other extensions

    /** Characters of a text after i;unicode-casemap has decomposed it: one may become 18. */
    public static final int DECOMPOSED_CHARS_MAX = 4 << 20;

    /** Addresses of a mailto URI, and its other header fields. */
    public static final int MAILTO_PARTS_MAX = 32;

    private SieveLimits() {}
}
