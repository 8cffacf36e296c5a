package io.culver.proto.chunk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkCodecTest {
    private static final byte[] CRLF = {'\r', '\n'};

    private final SplittableRandom random = new SplittableRandom(1);

    private byte[] base64(int octets, int width) {
        byte[] file = new byte[octets];
        random.nextBytes(file);
        return Base64.getMimeEncoder(width, CRLF).encode(file);
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 64, 72, 76})
    void storesBase64AtTheSizeOfItsFile(int width) {
        byte[] plain = base64(90_000, width);

        byte[] stored = ChunkCodec.compressDecoded(plain, plain.length);

        assertEquals(ChunkCodec.DECODED_BASE64, stored[0]);
        assertTrue(stored.length < 90_100, () -> stored.length + " octets");
        assertArrayEquals(plain, ChunkCodec.decode(stored));
    }

    @Test
    void compressesAFileOfText() {
        byte[] plain =
                Base64.getMimeEncoder().encode("Dear all, ".repeat(9_000).getBytes(US_ASCII));

        byte[] stored = ChunkCodec.compressDecoded(plain, plain.length);

        assertEquals(ChunkCodec.DECODED_BASE64, stored[0]);
        assertTrue(stored.length < 1_000);
        assertArrayEquals(plain, ChunkCodec.decode(stored));
    }

    @Test
    void otherTextKeepsTheOldFormat() {
        byte[] plain = ("a line, ".repeat(9) + "\r\n").repeat(100).getBytes(US_ASCII);

        assertEquals(ChunkCodec.ZSTD, ChunkCodec.compressDecoded(plain, plain.length)[0]);
    }

    /** Stores have this layout, so it must never change. */
    @Test
    void readsAStoredChunk() {
        String head = "0200000000" + "000003e4" + "0001" + "0000000d" + "00000002" + "0010" + "3c";
        String text = "28b52ffd2004210000" + "3c0a3e0a";
        byte[] stored = HexFormat.of().parseHex(head + text + "00".repeat(16 * 45));

        assertEquals(
                "<\n" + ("A".repeat(60) + "\r\n").repeat(16) + ">\n",
                new String(ChunkCodec.decode(stored), US_ASCII));
    }

    /** Parts of all widths with text between them, cut anywhere, with some octets changed. */
    private byte[] oddMail() {
        var mail = new ByteArrayOutputStream();
        for (int parts = random.nextInt(1, 6); parts > 0; parts--) {
            mail.writeBytes(base64(random.nextInt(20_000), 4 * random.nextInt(14, 21)));
            mail.writeBytes("\r\n--part\r\n".repeat(random.nextInt(3)).getBytes(US_ASCII));
        }
        byte[] all = mail.toByteArray();
        int from = random.nextInt(all.length / 4 + 1);
        byte[] cut = Arrays.copyOfRange(all, from, Math.min(all.length, from + ChunkCodec.OCTETS));
        byte[] odd = {'=', '\r', '\n', ' ', '-', '_', 0, -1};
        for (int changes = random.nextInt(4); changes > 0 && cut.length > 0; changes--) {
            cut[random.nextInt(cut.length)] = odd[random.nextInt(odd.length)];
        }
        return cut;
    }

    /** Without the check that would hide a fault, by storing the chunk in the old format. */
    @Test
    void givesBackAnyOctets() {
        int decoded = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] plain = oddMail();
            for (byte[] stored : Base64Runs.encode(plain, plain.length).stream().toList()) {
                assertArrayEquals(plain, ChunkCodec.decode(stored));
                decoded++;
            }
        }
        assertTrue(decoded > 1_000, decoded + " chunks");
    }

    @Test
    void noticesAChunkThatGivesBackOtherOctets() {
        byte[] plain = base64(9_000, 76);
        byte[] stored = ChunkCodec.compressDecoded(plain, plain.length);
        assertTrue(ChunkCodec.givesBack(stored, plain, plain.length));

        stored[stored.length - 1]++;

        assertFalse(ChunkCodec.givesBack(stored, plain, plain.length));
    }

    /** The checksum has been right, but a faulty node may have sent anything. */
    @Test
    void failsOnlyAsDamage() {
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] plain = oddMail();
            byte[] stored = ChunkCodec.compressDecoded(plain, plain.length);
            stored[random.nextInt(Math.min(60, stored.length))] = (byte) random.nextInt();
            try {
                int length = random.nextBoolean() ? stored.length : random.nextInt(60);
                assertTrue(
                        ChunkCodec.decode(Arrays.copyOf(stored, length)).length
                                <= ChunkCodec.OCTETS);
            } catch (MailException failure) {
                assertEquals(MailError.CORRUPTION, failure.error());
                refused++;
            }
        }
        assertTrue(refused > 1_000, refused + " chunks");
    }
}
