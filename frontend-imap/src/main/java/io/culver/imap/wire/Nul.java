package io.culver.imap.wire;

import io.culver.mime.OctetScan;

/** Replaces NUL, which only {@code literal8} may contain, by 0x80. RFC 9051 §4.3.1 */
final class Nul {
    private Nul() {}

    /** Returns the octets themselves if they have no NUL, and otherwise a copy. */
    static byte[] replaced(byte[] octets) {
        if (first(octets, 0, octets.length) == octets.length) {
            return octets;
        }
        byte[] copy = octets.clone();
        replace(copy, 0, copy.length);
        return copy;
    }

    /** Replaces it from {@code from} to before {@code end}. */
    static void replace(byte[] octets, int from, int end) {
        for (int at = first(octets, from, end); at < end; at = first(octets, at + 1, end)) {
            octets[at] = (byte) 0x80;
        }
    }

    /** Returns {@code end} if there is none. */
    private static int first(byte[] octets, int from, int end) {
        return OctetScan.find(octets, from, end, '\0');
    }
}
