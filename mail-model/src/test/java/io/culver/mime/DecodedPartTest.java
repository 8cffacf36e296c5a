package io.culver.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Span;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DecodedPartTest {
    private static final int PIECE = 65_536;

    private final RandomGenerator random = new SplittableRandom(1);
    private byte[] encoded = new byte[0];
    private long octetsRead;

    private InputStream open(Span span) {
        return new ByteArrayInputStream(encoded, (int) span.offset(), (int) span.length()) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                int octets = super.read(target, offset, length);
                octetsRead += Math.max(0, octets);
                return octets;
            }
        };
    }

    private DecodedPart partOf(TransferEncoding encoding, List<String> tokens) {
        encoded =
                random.ints(400_000, 0, tokens.size())
                        .mapToObj(tokens::get)
                        .collect(Collectors.joining())
                        .getBytes(ISO_8859_1);
        return new DecodedPart(encoding, new Span(0, encoded.length));
    }

    static Stream<Arguments> contents() {
        return Stream.of(
                Arguments.of(TransferEncoding.IDENTITY, List.of("ab", "c")),
                Arguments.of(TransferEncoding.BASE64, List.of("QUJD", "Q", "z9", "=", "\r\n", "*")),
                Arguments.of(TransferEncoding.BASE64, List.of("QQ=")),
                Arguments.of(
                        TransferEncoding.QUOTED_PRINTABLE,
                        List.of("a", "=41", "=4", "=", " ", "\t", "\r\n", "\r")),
                Arguments.of(TransferEncoding.QUOTED_PRINTABLE, List.of(" ")),
                Arguments.of(TransferEncoding.QUOTED_PRINTABLE, List.of("=")));
    }

    @ParameterizedTest
    @MethodSource("contents")
    void hasTheOctetsOfTheWholeAtEachOffset(TransferEncoding encoding, List<String> tokens)
            throws IOException {
        DecodedPart part = partOf(encoding, tokens);
        byte[] whole = encoding.decode(new ByteArrayInputStream(encoded)).readAllBytes();

        for (int i = 0; i < 200; i++) {
            int offset = random.nextInt(whole.length);
            assertArrayEquals(
                    Arrays.copyOfRange(whole, offset, Math.min(whole.length, offset + 100)),
                    part.open(this::open, offset).readNBytes(100));
        }
        assertEquals(-1, part.open(this::open, whole.length + 5L).read());
        assertEquals(whole.length, part.size(this::open));
    }

    @ParameterizedTest
    @MethodSource("contents")
    void readsAPartInPiecesAboutOnce(TransferEncoding encoding, List<String> tokens)
            throws IOException {
        DecodedPart part = partOf(encoding, tokens);

        long offset = 0;
        while (part.open(this::open, offset).readNBytes(PIECE).length == PIECE) {
            offset += PIECE;
        }
        var _ = part.size(this::open);

        assertTrue(octetsRead < 1.25 * encoded.length, () -> octetsRead + " of " + encoded.length);
    }
}
