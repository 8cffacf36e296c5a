package io.culver.mime;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Decodes base64. Ignores characters outside the alphabet. Padding ends a group, and decoding
 * restarts after it. An incomplete last group yields its complete octets. RFC 2045 §6.8
 */
final class Base64InputStream extends DecodingInputStream {
    private static final String ALPHABET =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final byte[] VALUES = values();

    private int bits;
    private int bitCount;

    Base64InputStream(InputStream encoded) {
        this(encoded, 0);
    }

    /** Continues at a {@link #position}. */
    Base64InputStream(InputStream encoded, int state) {
        super(encoded);
        bits = state & 0xFF;
        bitCount = state >> 8;
    }

    @Override
    Optional<Position> position() {
        return Optional.of(new Position(taken(), bitCount << 8 | (bits & 0xFF)));
    }

    @Override
    int nextDecoded() throws IOException {
        while (bitCount < 8) {
            int octet = nextEncoded();
            if (octet < 0) {
                return -1;
            }
            if (octet == '=') {
                bitCount = 0;
            } else if (VALUES[octet] >= 0) {
                bits = (bits << 6 | VALUES[octet]) & 0xFFFF;
                bitCount += 6;
            }
        }
        bitCount -= 8;
        return bits >> bitCount & 0xFF;
    }

    /** The six bits of a character; -1 if it is not in the alphabet. */
    static int valueOf(int octet) {
        return VALUES[octet];
    }

    private static byte[] values() {
        byte[] values = new byte[256];
        Arrays.fill(values, (byte) -1);
        for (int i = 0; i < ALPHABET.length(); i++) {
            values[ALPHABET.charAt(i)] = (byte) i;
        }
        return values;
    }
}
