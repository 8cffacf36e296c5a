package io.culver.search.index;

import io.culver.mime.FoldingStream;
import io.culver.mime.text.TextSink;
import io.culver.search.limits.SearchLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Folds the texts of one message and cuts them into pieces. Those of a long text overlap; short
 * texts share a piece. Not thread-safe.
 */
public final class PieceCutter implements TextSink {
    /** How far a cut moves back so that it halves no word, which FUZZY would take for two. */
    private static final int WORD_MAX = 128;

    private final Consumer<Piece> pieces;
    private final List<String> shortTexts = new ArrayList<>();
    private int shortChars;
    private int numbers;

    public PieceCutter(Consumer<Piece> pieces) {
        this.pieces = pieces;
    }

    @Override
    public Text open() {
        return new OpenText();
    }

    /** Adds a whole text that is folded already. */
    void addFolded(String folded) {
        new OpenText().endWith(folded);
    }

    /** Passes on the last piece. */
    public void finish() {
        if (!shortTexts.isEmpty()) {
            pieces.accept(new Piece(numbers++, shortTexts, 0, OptionalInt.empty()));
            shortTexts.clear();
            shortChars = 0;
        }
    }

    private void addShort(String folded) {
        if (shortChars + folded.length() > SearchLimits.PIECE_CHARS) {
            finish();
        }
        shortTexts.add(folded);
        shortChars += folded.length() + 1;
    }

    private final class OpenText implements Text {
        private final FoldingStream folding = FoldingStream.of();

        /** The folded text from the beginning of the next piece on. */
        private String rest = "";

        private int repeated;

        /** Of the next piece; absent until the text has had one. */
        private OptionalInt number = OptionalInt.empty();

        @Override
        public void append(String part) {
            cut(rest.concat(folding.next(part)));
        }

        @Override
        public void end() {
            endWith(folding.end());
        }

        void endWith(String folded) {
            cut(rest.isEmpty() ? folded : rest.concat(folded));
            if (number.isPresent()) {
                pieces.accept(
                        new Piece(number.getAsInt(), List.of(rest), repeated, OptionalInt.empty()));
            } else if (!rest.isEmpty()) {
                addShort(rest);
            }
        }

        private void cut(String text) {
            int start = 0;
            while (text.length() - start > SearchLimits.PIECE_CHARS) {
                int end = border(text, start + SearchLimits.PIECE_CHARS);
                int own = number.orElseGet(() -> numbers++);
                number = OptionalInt.of(numbers++);
                pieces.accept(
                        new Piece(own, List.of(text.substring(start, end)), repeated, number));
                start = border(text, end - SearchLimits.PIECE_OVERLAP);
                repeated = end - start;
            }
            rest = text.substring(start);
        }

        private static int border(String text, int latest) {
            for (int at = latest; at > latest - WORD_MAX; at--) {
                if (text.charAt(at) == ' ') {
                    return at;
                }
            }
            return Character.isLowSurrogate(text.charAt(latest)) ? latest - 1 : latest;
        }
    }
}
