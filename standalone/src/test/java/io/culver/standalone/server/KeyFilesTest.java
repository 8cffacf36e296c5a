package io.culver.standalone.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.config.ConfigurationException;
import io.culver.storage.codec.SealingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Files of keys as people and their editors write them. */
class KeyFilesTest {
    private static final String NEW = "q83vASNFZ4mrze8BI0VniavN7wEjRWeJq83vASNFZ4k=";
    private static final String OLD = "+/+/ASNFZ4mrze8BI0VniavN7wEjRWeJq83vASNFZ4k=";

    @TempDir Path folder;

    static Stream<byte[]> sound() {
        String ofWindows = "\uFEFF" + NEW + "\r\n" + OLD + "\r\n";
        return Stream.of(
                ofWindows.getBytes(UTF_8),
                ofWindows.getBytes(UTF_16LE),
                ofWindows.getBytes(UTF_16BE),
                (NEW + "\n\uFEFF# rotated\r\n" + OLD).getBytes(UTF_8),
                (NEW + "\n\uFEFF" + OLD).getBytes(UTF_8),
                ("# März\n\n  " + NEW + "\t# new\n \n" + OLD + "#old\n\n").getBytes(ISO_8859_1),
                (NEW + "\u00A0\r#" + NEW + "\r" + OLD.replace("=", "")).getBytes(UTF_8),
                (NEW + "\n" + "# a long note\n".repeat(10_000) + OLD).getBytes(UTF_8));
    }

    @ParameterizedTest
    @MethodSource("sound")
    void readsTheSameKeys(byte[] octets) throws IOException {
        Path file = Files.write(folder.resolve("keys"), octets);
        List<String> expected =
                Stream.of(NEW, OLD)
                        .map(it -> new SealingKey(Base64.getDecoder().decode(it)).fingerprint())
                        .toList();
        assertEquals(expected, KeyFiles.read("setting", file.toString()).fingerprints());
    }

    static Stream<String> wrong() {
        return Stream.of(OLD.substring(4), OLD + OLD, OLD + " old", '"' + OLD + '"', "ä" + OLD);
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void namesTheFileAndTheLineButNoKey(String line) throws IOException {
        Path file =
                Files.writeString(folder.resolve("keys"), "# keys\r\n" + NEW + "\r\n\r\n" + line);
        var error =
                assertThrows(
                        ConfigurationException.class,
                        () -> KeyFiles.read("setting", file.toString()));
        assertTrue(error.toString().contains("setting: " + file + ": line 4 "), error.toString());
        for (Throwable it = error; it != null; it = it.getCause()) {
            assertFalse(it.toString().contains(OLD.substring(4, 12)), it.toString());
        }
    }

    @Test
    void aPasswordLosesOnlyItsByteOrderMark() throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "\uFEFF#1 horse");
        assertEquals("#1 horse", KeyFiles.secret(file));
    }
}
