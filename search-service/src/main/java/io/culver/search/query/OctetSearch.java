package io.culver.search.query;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.lucene.util.BytesRef;

/**
 * Searches texts for a needle, both as octets. A short needle uses the JDK's own search, which
 * compares many octets at a time, but whose worst case is the product of both lengths. A long
 * needle uses the algorithm of Knuth, Morris and Pratt, which is linear.
 */
final class OctetSearch implements TermMatcher {
    private static final int SHORT = 64;

    /**
     * In a text of up to this length, such as a word, the copy for the JDK's search costs more than
     * it saves.
     */
    private static final int WORD = 32;

    private final byte[] needle;

    /** The needle as ISO 8859-1, with one character for each octet. */
    private final String characters;

    /**
     * The failure function of a long needle: for each of its prefixes, the length of the longest
     * border.
     */
    private final int[] borders;

    OctetSearch(BytesRef needle) {
        this.needle = BytesRef.deepCopyOf(needle).bytes;
        this.characters = new String(this.needle, StandardCharsets.ISO_8859_1);
        this.borders = isShort() ? new int[0] : borders(this.needle);
    }

    private boolean isShort() {
        return needle.length <= SHORT;
    }

    private static int[] borders(byte[] needle) {
        int[] borders = new int[needle.length];
        int border = 0;
        for (int i = 1; i < needle.length; i++) {
            while (border > 0 && needle[i] != needle[border]) {
                border = borders[border - 1];
            }
            border += needle[i] == needle[border] ? 1 : 0;
            borders[i] = border;
        }
        return borders;
    }

    /** Whether the needle is somewhere in {@code octets[from..to)}. */
    @Override
    public boolean accepts(byte[] octets, int from, int to) {
        if (to - from < needle.length) {
            return false;
        }
        if (to - from <= WORD) {
            return isInWord(octets, from, to);
        }
        return isShort()
                ? new String(octets, from, to - from, StandardCharsets.ISO_8859_1)
                        .contains(characters)
                : isLongIn(octets, from, to);
    }

    private boolean isInWord(byte[] octets, int from, int to) {
        for (int start = from; start <= to - needle.length; start++) {
            int matched = 0;
            while (matched < needle.length && octets[start + matched] == needle[matched]) {
                matched++;
            }
            if (matched == needle.length) {
                return true;
            }
        }
        return false;
    }

    private boolean isLongIn(byte[] octets, int from, int to) {
        int matched = 0;
        for (int i = from; i < to; i++) {
            while (matched > 0 && octets[i] != needle[matched]) {
                matched = borders[matched - 1];
            }
            matched += octets[i] == needle[matched] ? 1 : 0;
            if (matched == needle.length) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OctetSearch that && Arrays.equals(needle, that.needle);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(needle);
    }
}
