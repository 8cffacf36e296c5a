package io.culver.node.feature.hold.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.file.PrivateFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZipWriterTest {
    @TempDir private Path folder;

    /** Octets before the start are a hole in the file, which takes no room. */
    @ParameterizedTest
    @CsvSource({"0, 2", "0, 65536", "4294967000, 20"})
    void writesWhatTheJdkReads(long start, int entries) throws IOException {
        var octets = new ByteArrayOutputStream();
        try (var directory = new Spool(folder);
                var zip =
                        new ZipWriter(
                                octets::writeBytes,
                                start,
                                directory,
                                Instant.parse("2030-05-06T07:08:10Z"))) {
            for (int i = 1; i <= entries; i++) {
                byte[] text = ("text " + i).getBytes(StandardCharsets.UTF_8);
                zip.add("a/" + i, out -> out.accept(text));
            }
            zip.finish();
        }
        Path file = folder.resolve("all.zip");
        try (FileChannel channel = PrivateFiles.open(file)) {
            assertEquals(
                    octets.size(), channel.write(ByteBuffer.wrap(octets.toByteArray()), start));
        }
        try (var zip = new ZipFile(file.toFile())) {
            var last = zip.getEntry("a/" + entries);
            assertEquals(entries, zip.size());
            assertEquals("2030-05-06T07:08:10", last.getTimeLocal().toString());
            assertEquals(
                    "text " + entries,
                    new String(zip.getInputStream(last).readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
