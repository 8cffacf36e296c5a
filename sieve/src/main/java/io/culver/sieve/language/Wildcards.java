package io.culver.sieve.language;

import io.culver.mime.UnicodeCasemap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A pattern of {@code :matches}: {@code *} matches any characters, {@code ?} any single one. Each
 * wildcard matches as little as possible. RFC 5228 §2.7.1, RFC 5229 §3.2
 */
final class Wildcards {
    private static final int ANY = -1;
    private static final int ONE = -2;

    private final int[] pattern;

    private Wildcards(int[] pattern) {
        this.pattern = pattern;
    }

    /** Parses a pattern, where a backslash makes the next character literal. */
    static Wildcards of(String text) {
        int[] written = text.codePoints().toArray();
        int length = 0;
        for (int i = 0; i < written.length; i++) {
            int c = written[i];
            if (c == '\\' && i + 1 < written.length) {
                c = written[++i];
            } else if (c == '*') {
                c = ANY;
            } else if (c == '?') {
                c = ONE;
            }
            written[length++] = c;
        }
        return new Wildcards(Arrays.copyOf(written, length));
    }

    /** The same pattern for texts that i;unicode-casemap has folded. */
    Wildcards decomposed() {
        return new Wildcards(
                Arrays.stream(pattern)
                        .flatMap(c -> c < 0 ? IntStream.of(c) : UnicodeCasemap.of(c).codePoints())
                        .toArray());
    }

    /**
     * For each code point of a text that i;unicode-casemap has folded, and for its end, how many
     * characters of the text have begun before it.
     */
    static int[] origins(String text) {
        IntStream.Builder origins = IntStream.builder().add(0);
        int[] characters = text.codePoints().toArray();
        for (int i = 0; i < characters.length; i++) {
            String folded = UnicodeCasemap.of(characters[i]);
            for (int left = folded.codePointCount(0, folded.length()); left > 0; left--) {
                origins.add(i + 1);
            }
        }
        return origins.build().toArray();
    }

    /**
     * Matches the code points of a text. Returns where each element of the pattern matched, and the
     * end; absent if the text does not match.
     *
     * @param origins the result of {@link #origins}; empty if the text was not decomposed
     */
    Optional<int[]> match(Run run, int[] characters, int[] origins) {
        int[] starts = new int[pattern.length + 1];
        int star = -1;
        int p = 0;
        int n = 0;
        // Goes back only to the last star, so that the work does not grow with the number of stars.
        while (n < characters.length) {
            run.spend(1);
            starts[p] = n;
            if (p < pattern.length && pattern[p] == ANY) {
                star = p++;
                n = p == pattern.length ? characters.length : n; // a final star matches the rest
            } else if (p < pattern.length && (pattern[p] == ONE || pattern[p] == characters[n])) {
                n++;
                // A question mark matches all code points into which a character was decomposed.
                while (pattern[p] == ONE
                        && n + 1 < origins.length
                        && origins[n] == origins[n + 1]) {
                    n++;
                }
                p++;
            } else if (star >= 0) {
                n = starts[star + 1] + 1;
                p = star + 1;
            } else {
                return Optional.empty();
            }
        }
        while (p < pattern.length && pattern[p] == ANY) {
            starts[p++] = n;
        }
        starts[p] = n;
        if (p < pattern.length) {
            return Optional.empty();
        }
        return Optional.of(
                origins.length == 0
                        ? starts
                        : Arrays.stream(starts).map(it -> origins[it]).toArray());
    }

    /**
     * What matched: the whole text and then each wildcard.
     *
     * @param text the matched text, before its case was folded
     * @param starts the result of {@link #match}
     */
    List<String> values(String text, int[] starts) {
        int[] characters = text.codePoints().toArray();
        var values = new ArrayList<String>();
        values.add(text);
        for (int p = 0; p < pattern.length; p++) {
            if (pattern[p] < 0) {
                values.add(new String(characters, starts[p], starts[p + 1] - starts[p]));
            }
        }
        return values;
    }
}
