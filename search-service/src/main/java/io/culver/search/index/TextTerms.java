package io.culver.search.index;

import io.culver.search.language.WordForms;
import java.util.function.Consumer;

/**
 * The terms of {@link IndexFields#BODY_TERMS}: each word as it is, and of other tokens (Chinese,
 * punctuation) each two adjacent characters. To find all texts with a searched word, the dictionary
 * is searched for the terms that contain, begin with or end with it.
 */
public final class TextTerms {
    /**
     * Longer words, which are rarely written by hand, are indexed in overlapping pieces of this
     * length.
     */
    private static final int PIECE = 64;

    /** The longest part of a word that is certain to be within one term. */
    public static final int WORD_MAX = PIECE / 2;

    private TextTerms() {}

    /** Receives terms as ranges of a text. */
    private interface Ranges {
        void accept(String text, int start, int end);
    }

    /**
     * Adds the terms of a case-folded text and its {@link PairTerms}, each as often as it occurs.
     */
    static void add(String folded, TermList list, TermList pairList) {
        Ranges terms = list::add;
        var pairs = new PairTerms(folded, pairList);
        for (var token = new TokenCursor(folded); !list.isFull() && token.next(); ) {
            switch (token.kind()) {
                case WORD -> eachPiece(folded, token.start(), token.end(), terms);
                case OTHER -> eachBigram(folded, token.start(), token.end(), terms);
            }
            pairs.add(token);
        }
    }

    /**
     * Passes on the terms that a fuzzy search looks up: words that have forms ({@link
     * WordForms#isWord}), and pairs of letters of scripts without spaces.
     */
    public static void eachFuzzyTerm(String folded, Consumer<String> terms) {
        Ranges letters =
                (text, start, end) -> {
                    if (areTwoLetters(text, start, end)) {
                        terms.accept(text.substring(start, end));
                    }
                };
        for (var token = new TokenCursor(folded); token.next(); ) {
            switch (token.kind()) {
                case WORD -> {
                    String word = folded.substring(token.start(), token.end());
                    if (WordForms.isWord(word)) {
                        terms.accept(word);
                    }
                }
                case OTHER -> eachBigram(folded, token.start(), token.end(), letters);
            }
        }
    }

    private static boolean areTwoLetters(String text, int start, int end) {
        return after(text, start) < end
                && Character.isLetter(text.codePointAt(start))
                && Character.isLetter(text.codePointBefore(end));
    }

    private static void eachPiece(String text, int first, int end, Ranges terms) {
        int start = first;
        while (end - start > PIECE) {
            // A piece includes the whole surrogate pair where a cut would halve it.
            int cut = start + PIECE;
            terms.accept(text, whole(text, start), whole(text, cut) < cut ? cut + 1 : cut);
            start += WORD_MAX;
        }
        terms.accept(text, whole(text, start), end);
    }

    /** The index of the character to which the UTF-16 unit at an index belongs. */
    private static int whole(String text, int index) {
        return Character.isLowSurrogate(text.charAt(index)) ? index - 1 : index;
    }

    /**
     * Passes on each two adjacent characters of a token; the character itself if there is only one.
     */
    public static void eachBigram(String token, Consumer<String> terms) {
        eachBigram(
                token,
                0,
                token.length(),
                (text, start, end) -> terms.accept(text.substring(start, end)));
    }

    private static void eachBigram(String text, int start, int end, Ranges terms) {
        int second = after(text, start);
        if (second == end) {
            terms.accept(text, start, end);
        }
        for (int first = start; second < end; ) {
            int third = after(text, second);
            terms.accept(text, first, third);
            first = second;
            second = third;
        }
    }

    private static int after(String text, int index) {
        return index + Character.charCount(text.codePointAt(index));
    }
}
