package io.culver.mime;

import java.util.List;
import java.util.stream.Stream;

/**
 * Replaces the opaque tokens of a link, such as those that track its reader, by short digests. A
 * digest has characters for private use, so no search for a word finds it. A searched text gets the
 * same replacement, and so finds a token as a whole.
 *
 * <p>Nothing here depends on the case of letters. A change needs a new decoder version in the
 * search index.
 */
public final class LinkTokens {
    /** The length of the shortest token. */
    static final int SHORTEST = 40;

    private static final int DIGEST_CHARS = 4;
    private static final int BITS_PER_CHAR = 12;
    private static final char PRIVATE_USE = '\uE000';

    /**
     * The characters of a token besides letters and digits. Each is tried within the former, if
     * that is readable.
     */
    private static final String IN_BASE64 = "+/%";

    private static final String IN_NAME = "+-_~*";

    private LinkTokens() {}

    /** The link with digests in place of its tokens. */
    public static String hide(String link) {
        if (link.length() < SHORTEST) {
            return link;
        }
        var hidden = new StringBuilder();
        int at = 0;
        while (at < link.length()) {
            // Slashes separate the parts of a path, but not the value of a parameter.
            int end = at > 0 && link.charAt(at - 1) == '=' ? endOfRun(link, at, IN_BASE64) : at;
            if (isOpaque(link, at, end) && endOfRun(link, end, IN_NAME + ".") == end) {
                appendDigest(link, at, end, hidden);
                at = end;
            } else {
                at = appendRun(link, at, IN_NAME, hidden);
            }
        }
        return hidden.toString();
    }

    /** The texts to search for: this one, and how links would have it. */
    public static List<String> forms(String searched) {
        return searched.length() < SHORTEST
                ? List.of(searched)
                : Stream.of(searched, hide(searched), hide("=" + searched).substring(1))
                        .distinct()
                        .toList();
    }

    /** Appends a run of characters or one separator, and returns the offset after it. */
    private static int appendRun(String link, int start, String others, StringBuilder hidden) {
        int end = endOfRun(link, start, others);
        int firstEnd = endOfRun(link, start, "");
        if (firstEnd < end
                && firstEnd - start > 3
                && isWord(link, start, firstEnd)
                && isOpaque(link, start, end)) {
            end = firstEnd + 1; // a label, as in "invoice-8f3a…"
            hidden.append(link, start, end);
        } else if (isOpaque(link, start, end)) {
            appendDigest(link, start, end, hidden);
        } else if (end - start > SHORTEST && !others.isEmpty()) {
            for (int at = start; at < end; ) {
                at = appendRun(link, at, "", hidden);
            }
        } else {
            end = end > start ? end : afterSeparator(link, start);
            hidden.append(link, start, end);
        }
        return end;
    }

    private static int afterSeparator(String link, int at) {
        return Math.min(link.length(), at + (link.charAt(at) == '%' ? "%2F".length() : 1));
    }

    private static int endOfRun(String link, int start, String others) {
        int end = start;
        while (end < link.length()
                && (isLetterOrDigit(link.charAt(end)) || others.indexOf(link.charAt(end)) >= 0)) {
            end++;
        }
        return end;
    }

    /** Whether a run is long, and less than a fifth of it is words. */
    private static boolean isOpaque(String link, int start, int end) {
        if (end - start < SHORTEST) {
            return false;
        }
        int inWords = 0;
        for (int at = start; at < end; ) {
            int next = endOfRun(link, at, "");
            inWords += isWord(link, at, next) ? next - at : 0;
            at = next > at ? next : afterSeparator(link, at);
        }
        return inWords * 5 < end - start;
    }

    /** Letters that can be spoken. Random ones have fewer vowels, and more consonants in a row. */
    private static boolean isWord(String link, int start, int end) {
        int vowels = 0;
        int consonants = 0;
        for (int at = start; at < end; at++) {
            boolean isVowel = "aeiouyAEIOUY".indexOf(link.charAt(at)) >= 0;
            vowels += isVowel ? 1 : 0;
            consonants = isVowel ? 0 : consonants + 1;
            if (link.charAt(at) <= '9' || consonants > 5) {
                return false;
            }
        }
        int length = end - start;
        return length >= 3 && vowels * 100 >= length * (length < 20 ? 20 : 33);
    }

    private static boolean isLetterOrDigit(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }

    /**
     * FNV-1a. A forged collision would gain nothing: the sender could as well write the token
     * itself.
     */
    private static void appendDigest(String link, int start, int end, StringBuilder hidden) {
        long hash = 0xCBF29CE484222325L;
        for (int at = start; at < end; at++) {
            hash = (hash ^ Character.toLowerCase(link.charAt(at))) * 0x100000001B3L;
        }
        for (int i = 0; i < DIGEST_CHARS; i++) {
            hidden.append((char) (PRIVATE_USE + (hash & ((1 << BITS_PER_CHAR) - 1))));
            hash >>>= BITS_PER_CHAR;
        }
    }
}
