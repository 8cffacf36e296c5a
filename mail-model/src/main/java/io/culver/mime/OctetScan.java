package io.culver.mime;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds an octet in an array. Compares eight at once, as each octet of a message is scanned. */
public final class OctetScan {
    private static final VarHandle EIGHT_OCTETS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private static final long ONES = 0x0101_0101_0101_0101L;
    private static final long HIGHEST_BITS = 0x8080_8080_8080_8080L;

    private OctetScan() {}

    /** The first index of the octet from {@code from} to before {@code end}; else {@code end}. */
    public static int find(byte[] octets, int from, int end, char ascii) {
        long wanted = ONES * ascii;
        int at = from;
        while (at <= end - Long.BYTES) {
            long differences = (long) EIGHT_OCTETS.get(octets, at) ^ wanted;
            // Subtracting 1 from each octet sets the highest bit of those that are 0.
            if (((differences - ONES) & ~differences & HIGHEST_BITS) != 0) {
                break;
            }
            at += Long.BYTES;
        }
        while (at < end && octets[at] != ascii) {
            at++;
        }
        return Math.min(at, end);
    }
}
