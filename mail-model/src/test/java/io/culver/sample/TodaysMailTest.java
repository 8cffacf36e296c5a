package io.culver.sample;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generated mail has the figures of real mail from 2018 on, which Capacity rests on. */
@Tag("slow")
class TodaysMailTest {
    private static final int COUNT = 10_000;

    @Test
    void aSeventhOfTheMessagesAreFourFifthsOfTheCompressedOctets() throws IOException {
        var generator = new MailGenerator(new Random(1));
        double octets = 0;
        double packed = 0;
        double large = 0;
        double packedLarge = 0;
        for (int i = 0; i < COUNT; i++) {
            byte[] message = generator.nextOfToday().octets();
            int size = compressed(message);
            octets += message.length;
            packed += size;
            if (message.length > 128 * 1024) {
                large++;
                packedLarge += size;
            }
        }

        String all =
                List.of(octets / COUNT, packed / COUNT, large / COUNT, packedLarge / packed)
                        .toString();
        assertEquals(89_000, octets / COUNT, 4_000, all);
        assertEquals(44_400, packed / COUNT, 3_000, all);
        assertEquals(0.14, large / COUNT, 0.02, all);
        assertEquals(0.79, packedLarge / packed, 0.05, all);
    }

    private static int compressed(byte[] message) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(message);
        }
        return packed.size();
    }
}
