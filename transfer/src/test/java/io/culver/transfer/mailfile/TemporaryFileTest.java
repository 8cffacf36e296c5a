package io.culver.transfer.mailfile;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.TemporaryFile;
import io.culver.testkit.disk.OpenFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a temporary file returns, and what the disk has of it. */
class TemporaryFileTest {
    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void returnsAnyRangeOfWhatWasWrittenInAnyPieces(boolean isEncrypted) throws IOException {
        var random = new Random(1);
        byte[] octets = new byte[400_003];
        random.nextBytes(octets);
        try (var file = TemporaryFile.in(folder, isEncrypted)) {
            while (file.size() < octets.length) {
                int at = (int) file.size();
                file.write(
                        octets,
                        at,
                        Math.min(random.nextInt(1 << random.nextInt(18)), octets.length - at));
            }
            assertArrayEquals(octets, file.from(0).readAllBytes());
            for (int i = 0; i < 100; i++) {
                int from = random.nextInt(octets.length);
                int to = Math.min(octets.length, from + random.nextInt(1 << random.nextInt(18)));
                assertArrayEquals(
                        Arrays.copyOfRange(octets, from, to),
                        file.from(from).readNBytes(to - from));
            }
            assertEquals(-1, file.from(octets.length).read());
            String text = new String(octets, StandardCharsets.ISO_8859_1);
            assertEquals(!isEncrypted, OpenFiles.below(folder).getFirst().equals(text));
        }
        assertEquals(List.of(), OpenFiles.below(folder));
    }

    @Test
    void noTwoBlocksShareTheirKeyStream() throws IOException {
        int size = 5 << 16;
        try (var one = TemporaryFile.in(folder, true);
                var other = TemporaryFile.in(folder, true)) {
            one.write(new byte[size]);
            for (int i = 0; i < 5; i++) {
                other.write(new byte[size / 5]);
            }
            Set<String> blocks = new HashSet<>();
            for (String stored : OpenFiles.below(folder)) {
                for (int at = 0; at < size; at += 16) {
                    blocks.add(stored.substring(at, at + 16));
                }
            }
            assertEquals(2 * size / 16, blocks.size());
        }
    }

    @Test
    void theRestOfAVeryLargeImportedMessageIsEncrypted() throws IOException {
        try (var message = new MessageBuffer()) {
            message.write(new byte[MessageBuffer.IN_MEMORY]);
            byte[] rest = "zqxkvbwrtplmn ".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
            Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
            message.write(rest);
            assertArrayEquals(
                    rest, message.exact(MessageBuffer.IN_MEMORY, message.size()).toArray());
            List<String> files = OpenFiles.below(temporary);
            assertTrue(files.stream().anyMatch(it -> it.length() == rest.length));
            assertFalse(files.stream().anyMatch(it -> it.contains("zqxkvbwrtplmn")));
        }
    }
}
