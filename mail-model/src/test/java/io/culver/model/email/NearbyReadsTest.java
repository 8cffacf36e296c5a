package io.culver.model.email;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Span;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NearbyReadsTest {
    private final byte[] message = new byte[2 * NearbyReads.BLOCK + 1_000];
    private int calls;

    private byte[] part(Span span) {
        return Arrays.copyOfRange(message, (int) span.offset(), (int) span.end());
    }

    @Test
    void readsThousandsOfSmallPartsWithAFewCalls() {
        new SplittableRandom(1).nextBytes(message);
        var reads =
                new NearbyReads(
                        message.length,
                        it -> {
                            calls++;
                            return part(it);
                        });

        for (int end = message.length; end >= 29; end -= 29) {
            var span = new Span(end - 29L, 29);
            assertArrayEquals(part(span), reads.read(span));
        }

        assertEquals(NearbyReads.SINGLE_READS + 3, calls);
    }
}
