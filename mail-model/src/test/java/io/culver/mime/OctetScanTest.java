package io.culver.mime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OctetScanTest {
    /** The other octets differ from a line feed by one bit, or by one. */
    @ParameterizedTest
    @ValueSource(ints = {0, 0x09, 0x0B, 0x8A, 0xFF})
    void findsTheFirstOctetOfEachRange(int other) {
        byte[] octets = new byte[27];
        for (int at = 0; at < octets.length; at++) {
            Arrays.fill(octets, (byte) other);
            octets[at] = '\n';
            for (int from = 0; from <= octets.length; from++) {
                for (int end = from; end <= octets.length; end++) {
                    int expected = at >= from && at < end ? at : end;
                    assertEquals(expected, OctetScan.find(octets, from, end, '\n'));
                }
            }
        }
    }
}
