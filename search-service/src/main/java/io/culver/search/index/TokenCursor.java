package io.culver.search.index;

import io.culver.mime.Spellings;
import io.culver.search.index.Token.Kind;

/** Visits the {@link Token}s of a case-folded text without creating them: it may have millions. */
final class TokenCursor {
    private final String text;
    private Kind kind = Kind.OTHER;
    private int start;
    private int end;

    TokenCursor(String text) {
        this.text = text;
    }

    /** Moves to the next token. False if there is none. */
    boolean next() {
        start = end;
        while (start < text.length() && text.charAt(start) == ' ') {
            start++;
        }
        end = start;
        while (end < text.length() && text.charAt(end) >= 'a' && text.charAt(end) <= 'z') {
            end++; // most words have only these letters
            kind = Kind.WORD;
        }
        while (end < text.length()) {
            int c = text.codePointAt(end);
            Kind next = kind(c);
            if (c == ' ' || (end > start && next != kind)) {
                break;
            }
            kind = next;
            end += Character.charCount(c);
        }
        return end > start;
    }

    Kind kind() {
        return kind;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    private static Kind kind(int c) {
        if (c < 0x80) {
            boolean isWord = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
            return isWord || (c >= 'A' && c <= 'Z') ? Kind.WORD : Kind.OTHER;
        }
        return !Spellings.isUnspaced(c) && (Character.isLetterOrDigit(c) || isMark(c))
                ? Kind.WORD
                : Kind.OTHER;
    }

    private static boolean isMark(int c) {
        int type = Character.getType(c);
        return type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || type == Character.ENCLOSING_MARK;
    }
}
