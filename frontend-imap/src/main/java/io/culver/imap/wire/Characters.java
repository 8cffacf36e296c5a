package io.culver.imap.wire;

import io.culver.model.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The character classes of the grammar. RFC 9051 §9 */
final class Characters {

    private Characters() {}

    /** {@code ATOM-CHAR} */
    static boolean isAtomChar(int c) {
        return c > ' ' && c < 0x7F && "(){%*\"\\]".indexOf(c) < 0;
    }

    /** {@code ASTRING-CHAR} */
    static boolean isAstringChar(int c) {
        return isAtomChar(c) || c == ']';
    }

    /** {@code 1*ASTRING-CHAR} */
    static boolean isAstringAtom(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!isAstringChar(text.charAt(i))) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /** {@code ASTRING-CHAR}, or an octet of a UTF-8 character, which some clients do not quote. */
    static boolean isTextChar(int c) {
        return isAstringChar(c) || c > 0x7F;
    }

    /** {@code tag} */
    static boolean isTagChar(int c) {
        return isAstringChar(c) && c != '+';
    }

    /** {@code list-char} */
    static boolean isListChar(int c) {
        return isTextChar(c) || c == '%' || c == '*';
    }

    /** A character of {@code sequence-set}, except {@code $} */
    static boolean isInSet(int c) {
        return isDigit(c) || c == ',' || c == ':' || c == '*';
    }

    static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= 0x80) {
                return false;
            }
        }
        return true;
    }

    static boolean isUtf8(String octets) {
        return decodeUtf8(octets).isPresent();
    }

    /**
     * Decodes UTF-8; empty if it is invalid.
     *
     * @param octets one character for each octet
     */
    static Optional<String> decodeUtf8(String octets) {
        if (isAscii(octets)) {
            return Optional.of(octets);
        }
        return Utf8.decode(octets.getBytes(StandardCharsets.ISO_8859_1));
    }
}
