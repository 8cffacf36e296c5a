package io.culver.mime;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * Decodes quoted-printable. Removes white space at the end of lines, joins lines at soft line
 * breaks, and keeps invalid escapes as they are. RFC 2045 §6.7
 */
final class QuotedPrintableInputStream extends DecodingInputStream {
    private static final int END = -1;
    private static final int NOTHING = -2;

    /**
     * The longest white space that is removed at the end of a line; lines have at most 76
     * characters.
     */
    private static final int SPACE_MAX = 1024;

    private final byte[] space = new byte[SPACE_MAX];
    private int spaceAt;
    private int spaceEnd;
    private int pushedBack = NOTHING;

    QuotedPrintableInputStream(InputStream encoded) {
        super(encoded);
    }

    @Override
    int nextDecoded() throws IOException {
        int decoded = NOTHING;
        while (decoded == NOTHING) {
            decoded = spaceAt < spaceEnd ? space[spaceAt++] & 0xFF : step();
        }
        return decoded;
    }

    @Override
    Optional<Position> position() {
        if (spaceAt < spaceEnd) {
            return Optional.empty();
        }
        return Optional.of(new Position(pushedBack >= 0 ? taken() - 1 : taken(), 0));
    }

    private int step() throws IOException {
        int octet = next();
        if (octet == '=') {
            return escape();
        }
        if (!isSpace(octet)) {
            return octet;
        }
        int after = gather(octet);
        if (isLineEnd(after)) {
            spaceEnd = 0;
        }
        pushedBack = after;
        return NOTHING;
    }

    /**
     * Decodes what follows {@code =}: two hexadecimal digits, or the end of a line, perhaps after
     * white space.
     */
    private int escape() throws IOException {
        spaceAt = 0;
        spaceEnd = 0;
        int first = next();
        if (isSpace(first)) {
            first = gather(first);
        }
        if (isLineEnd(first)) {
            spaceEnd = 0;
            return softBreak(first);
        }
        int high = spaceEnd == 0 ? Character.digit(first, 16) : -1;
        if (high < 0) {
            pushedBack = first;
            return '=';
        }
        int second = next();
        int low = Character.digit(second, 16);
        if (low < 0) {
            space[spaceEnd++] = (byte) first;
            pushedBack = second;
            return '=';
        }
        return high << 4 | low;
    }

    private int softBreak(int lineEnd) throws IOException {
        if (lineEnd == END) {
            return END;
        }
        int after = lineEnd == '\r' ? next() : '\n';
        if (after != '\n') {
            pushedBack = after;
        }
        return NOTHING;
    }

    /** Buffers white space, which begins with {@code first}, and returns the octet after it. */
    private int gather(int first) throws IOException {
        spaceAt = 0;
        spaceEnd = 0;
        int octet = first;
        while (isSpace(octet) && spaceEnd < SPACE_MAX) {
            space[spaceEnd++] = (byte) octet;
            octet = next();
        }
        return octet;
    }

    private int next() throws IOException {
        if (pushedBack == NOTHING) {
            return nextEncoded();
        }
        int octet = pushedBack;
        pushedBack = NOTHING;
        return octet;
    }

    private static boolean isSpace(int octet) {
        return octet == ' ' || octet == '\t';
    }

    private static boolean isLineEnd(int octet) {
        return octet == '\r' || octet == '\n' || octet == END;
    }
}
