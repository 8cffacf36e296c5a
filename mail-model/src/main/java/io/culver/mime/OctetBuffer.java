package io.culver.mime;

import java.util.Arrays;

/** A growing buffer with a maximum size. Further octets are dropped. */
final class OctetBuffer {
    private byte[] octets = new byte[256];
    private int length;
    private int max;

    OctetBuffer(int max) {
        this.max = max;
    }

    void append(byte[] source, int from, int count) {
        int taken = Math.min(count, max - length);
        if (taken <= 0) {
            return;
        }
        if (length + taken > octets.length) {
            int grown = Math.max(length + taken, (int) Math.min(max, octets.length * 2L));
            octets = Arrays.copyOf(octets, grown);
        }
        System.arraycopy(source, from, octets, length, taken);
        length += taken;
    }

    void append(int octet) {
        if (length < octets.length && length < max) {
            octets[length++] = (byte) octet;
        } else {
            append(new byte[] {(byte) octet}, 0, 1);
        }
    }

    void truncate(int newLength) {
        length = Math.min(length, newLength);
    }

    /** Clears the buffer and sets a new maximum size. */
    void clear(int newMax) {
        length = 0;
        max = newMax;
    }

    int length() {
        return length;
    }

    /** Whether it contains a line end and nothing else. */
    boolean isLineEnd() {
        return (length == 1 && octets[0] == '\n')
                || (length == 2 && octets[0] == '\r' && octets[1] == '\n');
    }

    /** Whether it contains these octets at {@code from}. */
    boolean holds(byte[] expected, int from) {
        int to = from + expected.length;
        return to <= length && Arrays.equals(octets, from, to, expected, 0, expected.length);
    }

    byte[] toArray() {
        return Arrays.copyOf(octets, length);
    }
}
