package io.culver.search.index;

import java.util.List;
import java.util.OptionalInt;

/**
 * A part of a long body, which is a Lucene document of its own.
 *
 * @param number unique among the pieces of its message
 * @param texts folded; only one if the piece is part of a longer text
 * @param repeated the characters at its beginning that are also the end of the piece before
 * @param next the number of the piece in which its text continues
 */
public record Piece(int number, List<String> texts, int repeated, OptionalInt next) {
    public Piece {
        texts = List.copyOf(texts);
    }
}
