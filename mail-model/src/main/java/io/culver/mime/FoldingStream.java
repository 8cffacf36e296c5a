package io.culver.mime;

import java.util.function.UnaryOperator;

/**
 * Folds a text that arrives in parts. Wherever they end, the results together equal the folded
 * whole text. Not thread-safe.
 */
public final class FoldingStream {
    /** More marks than this on one letter are not folded together anyway. */
    private static final int HELD_MAX = 256;

    private final UnaryOperator<String> letters;
    private final UnaryOperator<String> spellings;

    /** The last letter, as marks in the next part may belong to it. */
    private String held = "";

    /** The last character returned, on which the spelling of the next ones depends. */
    private String last = "";

    /** Whether white space follows it. The next character decides whether that counts. */
    private boolean hasSpace;

    private FoldingStream(UnaryOperator<String> letters, UnaryOperator<String> spellings) {
        this.letters = letters;
        this.spellings = spellings;
    }

    /** Folds as {@link CaseFolding#fold} does. */
    public static FoldingStream of() {
        return new FoldingStream(CaseFolding::foldCase, Spellings::fold);
    }

    /** Folds as {@link UnicodeCasemap#fold} does. */
    public static FoldingStream byCasemap() {
        return new FoldingStream(UnicodeCasemap::fold, UnaryOperator.identity());
    }

    /** Returns as much of the folded text as later parts cannot change. */
    public String next(String part) {
        String text = held.concat(part);
        int end = lastLetter(text);
        held = text.substring(end);
        return fold(text.substring(0, end));
    }

    /** Returns the rest. */
    public String end() {
        String folded = fold(held);
        return hasSpace ? folded + " " : folded;
    }

    private static int lastLetter(String text) {
        int at = text.length();
        while (at > 0 && text.length() - at < HELD_MAX) {
            int c = text.codePointBefore(at);
            at -= Character.charCount(c);
            boolean isHalf = Character.getType(c) == Character.SURROGATE;
            if (!isHalf && !FoldedCharacters.of(c).isExtending()) {
                break;
            }
        }
        return at;
    }

    private String fold(String text) {
        String next = letters.apply(text);
        String gap = hasSpace && !next.startsWith(" ") ? " " : "";
        String all = spellings.apply(last + gap + next);
        hasSpace = all.endsWith(" ");
        int end = all.length() - (hasSpace ? 1 : 0);
        String folded = all.substring(Math.min(last.length(), end), end);
        if (!folded.isEmpty()) {
            last = Character.toString(folded.codePointBefore(folded.length()));
        }
        return folded;
    }
}
