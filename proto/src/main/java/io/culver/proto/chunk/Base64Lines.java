package io.culver.proto.chunk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Lines of base64 of one width, each with CRLF and without padding. Such lines and their octets
 * determine each other, so nothing needs to be known of MIME.
 *
 * @param offset of the first line in its chunk
 */
record Base64Lines(int offset, int count, int width) {
    /** What mail programs write. RFC 2045 §6.8 allows no more. */
    private static final int WIDTH_MIN = 60;

    private static final int WIDTH_MAX = 76;

    /** Fewer lines are not worth an entry. */
    private static final int COUNT_MIN = 16;

    /** Java's coder is fast only for whole arrays. Those of so many lines stay in the cache. */
    private static final int AT_ONCE = 48;

    /** Lines that look like base64 from their ends. {@link #decode} checks what is between. */
    static List<Base64Lines> find(byte[] chunk, int length) {
        List<Base64Lines> found = new ArrayList<>();
        for (int start = 0; start < length; ) {
            int end = start;
            while (end < length && chunk[end] != '\n') {
                end++;
            }
            int width = end - start - 1;
            int count = isWidth(width) ? count(chunk, start, length, width) : 0;
            if (count >= COUNT_MIN) {
                found.add(new Base64Lines(start, count, width));
            }
            start += Math.max(count, 1) * (width + 2);
        }
        return found;
    }

    static boolean isWidth(int width) {
        return width >= WIDTH_MIN && width <= WIDTH_MAX && width % 4 == 0;
    }

    /** The last line of a part may be as wide as the others, with its padding. */
    private static int count(byte[] chunk, int start, int length, int width) {
        int count = 0;
        for (int end = start + width; end + 1 < length; end += width + 2) {
            if (chunk[end] != '\r' || chunk[end + 1] != '\n' || chunk[end - 1] == '=') {
                break;
            }
            count++;
        }
        return count;
    }

    /** The size of the lines. */
    int encodedSize() {
        return count * (width + 2);
    }

    int decodedSize() {
        return count * width / 4 * 3;
    }

    /**
     * Appends the octets of the lines. If they are no base64, appends nothing, and returns false.
     */
    boolean decode(byte[] chunk, ByteBuffer out) {
        int start = out.position();
        byte[] letters = new byte[AT_ONCE * width];
        byte[] octets = new byte[letters.length / 4 * 3];
        for (int first = 0; first < count; first += AT_ONCE) {
            int lines = Math.min(AT_ONCE, count - first);
            if (lines < AT_ONCE) {
                letters = new byte[lines * width];
            }
            for (int i = 0; i < lines; i++) {
                int from = offset + (first + i) * (width + 2);
                System.arraycopy(chunk, from, letters, i * width, width);
            }
            if (!decodesWhole(letters, octets)) {
                out.position(start);
                return false;
            }
            out.put(octets, 0, letters.length / 4 * 3);
        }
        return true;
    }

    private static boolean decodesWhole(byte[] letters, byte[] octets) {
        try {
            return Base64.getDecoder().decode(letters, octets) == letters.length / 4 * 3;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /** Writes the lines into their place, from the next octets. */
    void encode(ByteBuffer in, byte[] chunk) {
        byte[] letters = new byte[AT_ONCE * width];
        byte[] octets = new byte[letters.length / 4 * 3];
        int at = offset;
        for (int first = 0; first < count; first += AT_ONCE) {
            int lines = Math.min(AT_ONCE, count - first);
            in.get(octets, 0, lines * width / 4 * 3);
            Base64.getEncoder().encode(octets, letters);
            for (int i = 0; i < lines; i++) {
                System.arraycopy(letters, i * width, chunk, at, width);
                chunk[at + width] = '\r';
                chunk[at + width + 1] = '\n';
                at += width + 2;
            }
        }
    }
}
