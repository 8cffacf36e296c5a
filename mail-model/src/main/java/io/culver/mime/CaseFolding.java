package io.culver.mime;

import io.culver.mime.FoldedCharacters.Folded;
import io.culver.model.Computing;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Normalizes texts for searches: two texts match if they are equal after folding. Applies
 * compatibility normalization (NFKC) and full Unicode case folding, and replaces white space,
 * including line breaks, by a single space. Latin accents are kept; {@link Spellings} has the rules
 * of other scripts. Characters that are not displayed, such as soft hyphens, are dropped.
 *
 * <p>This goes further than RFC 9051 §6.4.4 requires: {@code STRASSE} matches {@code straße},
 * {@code ﬁ} matches {@code fi}, full-width letters match ASCII ones, all forms of sigma and of the
 * Turkish i match, and typographic apostrophes and hyphens match ASCII ones.
 *
 * <p>A search for substrings may compare folded texts: a part of a text is folded as it is within
 * the whole text, unless it is cut between characters that combine.
 *
 * <p>Time and memory are linear in the length of the text. Java's own case mapping and
 * normalization are not, so they get only single characters and short pieces.
 */
public final class CaseFolding {
    /** The length from which a piece ends before the next character that does not combine. */
    private static final int PIECE = 64;

    /** Marks in a row after which a piece ends, as in the stream-safe format of UAX #15, §13. */
    private static final int MARKS_MAX = 30;

    /** The soft hyphen: no character before it is invisible or combines. */
    private static final int FIRST_EXTENDING = 0xAD;

    /** Characters or pieces that take well under a millisecond. */
    private static final int BETWEEN_PAUSES = 256;

    private final String text;
    private final FoldedLine line;
    private final StringBuilder piece = new StringBuilder();

    private CaseFolding(String text) {
        this.text = text;
        this.line = new FoldedLine(text.length());
    }

    /** Folds a text that is searched. */
    public static String fold(String text) {
        Computing.giveWay();
        return foldAscii(text).orElseGet(() -> Spellings.fold(new CaseFolding(text).foldAll()));
    }

    /** Folds a text that is searched for. */
    public static String foldWanted(String text) {
        return Spellings.withoutLostSpaces(fold(text));
    }

    /** Folds without {@link Spellings}, as version 0.6 did. */
    public static String foldCase(String text) {
        Computing.giveWay();
        return foldAscii(text).orElseGet(() -> new CaseFolding(text).foldAll());
    }

    /**
     * Folds a searched text for what still earlier versions indexed: they kept invisible
     * characters, typographic hyphens, and both forms of some Japanese signs.
     */
    public static String foldAsEarlier(String text) {
        var folded = new StringBuilder();
        int start = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            int c = text.codePointAt(at);
            boolean isHyphen = FoldedCharacters.isHyphen(c);
            if (isHyphen || FoldedCharacters.isInvisible(c) || FoldedCharacters.isJisSign(c)) {
                folded.append(foldCase(text.substring(start, at)))
                        .appendCodePoint(isHyphen ? '\u2010' : c);
                start = at + Character.charCount(c);
            }
        }
        return folded.append(foldCase(text.substring(start))).toString();
    }

    /** Drops the characters that are not displayed, and changes nothing else. */
    public static String withoutInvisible(String text) {
        var visible = new StringBuilder(text.length());
        text.codePoints()
                .filter(c -> !FoldedCharacters.isInvisible(c))
                .forEach(visible::appendCodePoint);
        return visible.toString();
    }

    private String foldAll() {
        int at = 0;
        for (int count = 1; at < text.length(); count++) {
            if (count % BETWEEN_PAUSES == 0) {
                Computing.giveWay();
            }
            int c = text.codePointAt(at);
            int next = at + Character.charCount(c);
            Folded folded = FoldedCharacters.of(c);
            if (folded.length() <= FoldedLine.SHORT && isExtended(next)) {
                next = foldPiece(at);
            } else if (folded.text() == null) {
                line.append(c);
            } else {
                line.replace(c, folded.text());
            }
            at = next;
        }
        return line.toString();
    }

    /** Also true before an invisible character, which a mark may follow. */
    private boolean isExtended(int next) {
        return next < text.length()
                && text.charAt(next) >= FIRST_EXTENDING
                && FoldedCharacters.of(text.codePointAt(next)).isExtending();
    }

    /** Folds characters that may combine, and returns the offset after them. */
    private int foldPiece(int start) {
        int end = readPiece(start);
        String composed = FoldedCharacters.normalized(piece);
        piece.setLength(0);
        boolean isChanged = false;
        for (int i = 0; i < composed.length(); ) {
            int c = composed.codePointAt(i);
            String folded = FoldedCharacters.of(c).text();
            isChanged |= folded != null;
            if (folded == null) {
                piece.appendCodePoint(c);
            } else {
                piece.append(folded);
            }
            i += Character.charCount(c);
        }
        line.append(isChanged ? FoldedCharacters.normalized(piece) : composed);
        return end;
    }

    private int readPiece(int start) {
        piece.setLength(0);
        int marks = 0;
        int at = start;
        while (at < text.length()) {
            int c = text.codePointAt(at);
            Folded folded = FoldedCharacters.of(c);
            if (folded.length() > 0) {
                marks = folded.isExtending() ? marks + 1 : 0;
                boolean isFull = marks == 0 ? piece.length() >= PIECE : marks > MARKS_MAX;
                if (isFull || folded.length() > FoldedLine.SHORT) {
                    break;
                }
                piece.appendCodePoint(c);
            }
            at += Character.charCount(c);
        }
        return at;
    }

    /** A fast path for ASCII text, which most mail is. Absent if the text is not ASCII. */
    private static Optional<String> foldAscii(String text) {
        byte[] line = new byte[text.length()];
        int length = 0;
        boolean wasSpace = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                return Optional.empty();
            }
            boolean isSpace = c <= ' ' && Character.isWhitespace(c);
            if (!isSpace) {
                line[length++] = (byte) (c >= 'A' && c <= 'Z' ? c + ('a' - 'A') : c);
            } else if (!wasSpace) {
                line[length++] = ' ';
            }
            wasSpace = isSpace;
        }
        return Optional.of(new String(line, 0, length, StandardCharsets.ISO_8859_1));
    }
}
