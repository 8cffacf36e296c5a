package io.culver.imap.base;

import io.culver.imap.wire.ArgumentReader;
import io.culver.model.Computing;
import io.culver.model.Normalization;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A mailbox name with wildcards: {@code *} matches any characters, {@code %} any within one level
 * of the hierarchy. INBOX matches in any case. RFC 9051 §6.3.9
 */
public record ListPattern(String text) {

    private static final String INBOX = "INBOX";

    /** Comparisons of characters. */
    private static final int BETWEEN_PAUSES = 16_384;

    private static final Pattern WILDCARDS = Pattern.compile("[*%]{2,}+");

    /** The empty pattern, which no name matches. RFC 9051 §6.3.9 */
    public static final ListPattern EMPTY = new ListPattern("");

    /** A pattern that no name matches, as no name contains NUL. */
    private static final ListPattern NO_MATCH = new ListPattern("\0");

    /** {@code mailbox SP list-mailbox}: a reference and a pattern relative to it. RFC 3501 §9 */
    public static ListPattern read(ArgumentReader in) {
        Optional<String> reference = in.reference();
        return read(reference, in.space());
    }

    /**
     * {@code list-mailbox}.
     *
     * @param reference empty if no mailbox name can begin with it
     */
    static ListPattern read(Optional<String> reference, ArgumentReader in) {
        return in.listMailbox()
                .flatMap(pattern -> reference.map(prefix -> of(prefix, pattern)))
                .orElse(NO_MATCH);
    }

    /** Prepends the reference to the pattern, unless the pattern is empty. */
    static ListPattern of(String reference, String pattern) {
        if (pattern.isEmpty()) {
            return EMPTY;
        }
        String text = Normalization.of(reference + pattern, Normalizer.Form.NFC); // like names
        boolean mayHaveRun =
                text.indexOf('*') != text.lastIndexOf('*')
                        || text.indexOf('%') != text.lastIndexOf('%');
        return new ListPattern(
                mayHaveRun ? WILDCARDS.matcher(text).replaceAll(ListPattern::shortest) : text);
    }

    /**
     * Each comparison would pass all wildcards of a run. LSUB asks whether the last one is {@code
     * %}.
     */
    private static String shortest(MatchResult run) {
        String wildcards = run.group();
        if (!wildcards.contains("*")) {
            return "%";
        }
        return wildcards.endsWith("%") ? "*%" : "*";
    }

    /** False only if this matches neither the shown name nor any name above or below it. */
    public boolean mayConcern(String name) {
        return text.regionMatches(true, 0, name, 0, Math.min(literal().length(), name.length()));
    }

    /** The text before the first wildcard. */
    String literal() {
        int end = 0;
        while (end < text.length() && text.charAt(end) != '*' && text.charAt(end) != '%') {
            end++;
        }
        return text.substring(0, end);
    }

    /** Whether a shown name matches. */
    public boolean matches(String name, char separator) {
        Computing.giveWay();
        boolean startsWithInbox =
                name.startsWith(INBOX)
                        && (name.length() == INBOX.length()
                                || name.charAt(INBOX.length()) == separator);
        return matches(name, separator, startsWithInbox ? INBOX.length() : 0);
    }

    /**
     * Backtracks only to the last {@code *} and to the last {@code %} after it, so that the work
     * does not grow exponentially with the number of wildcards.
     *
     * @param caseInsensitive how many characters at the start of the name match in any case
     */
    private boolean matches(String name, char separator, int caseInsensitive) {
        int star = -1;
        int starAt = 0;
        int percent = -1;
        int percentAt = 0;
        int p = 0;
        int n = 0;
        for (int step = 1; n < name.length(); step++) {
            if (step % BETWEEN_PAUSES == 0) {
                Computing.giveWay();
            }
            char expected = p < text.length() ? text.charAt(p) : 0;
            if (expected == '*') {
                star = p++;
                starAt = n;
                percent = -1;
            } else if (expected == '%') {
                percent = p++;
                percentAt = n;
            } else if (p < text.length() && isSame(expected, name.charAt(n), n < caseInsensitive)) {
                p++;
                n++;
            } else if (percent >= 0 && name.charAt(percentAt) != separator) {
                n = ++percentAt;
                p = percent + 1;
            } else if (star >= 0) {
                n = ++starAt;
                p = star + 1;
                percent = -1;
            } else {
                return false;
            }
        }
        while (p < text.length() && (text.charAt(p) == '*' || text.charAt(p) == '%')) {
            p++;
        }
        return p == text.length();
    }

    private static boolean isSame(char expected, char found, boolean inAnyCase) {
        // ASCII only: "ınbox" with a dotless i is not INBOX.
        boolean isLower = inAnyCase && expected >= 'a' && expected <= 'z';
        return (isLower ? expected - 'a' + 'A' : expected) == found;
    }
}
