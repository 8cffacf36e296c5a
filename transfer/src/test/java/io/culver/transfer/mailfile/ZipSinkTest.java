package io.culver.transfer.mailfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.TemporaryFile;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.transfer.mailfile.tree.Origin;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An export as a stream, and its import as an upload. */
class ZipSinkTest {
    private static final List<String> FOLDERS =
            List.of("", "A", "A/B", "a", "A.mbox/C", "Grüße", "cur", "x".repeat(300), "empty");

    @TempDir Path folder;

    private static void fill(MailSink sink, List<String> names) throws IOException {
        Flags many =
                Flags.copyOf(IntStream.range(0, 30).mapToObj(it -> Flag.of("k" + it)).toList());
        for (String name : names) {
            sink.folder(FoundFolder.of(name));
            for (Flags flags :
                    name.equals("empty") ? List.<Flags>of() : List.of(many, Flags.NONE)) {
                byte[] text =
                        "Subject: twin\r\n\r\nFrom here\r\n".getBytes(StandardCharsets.US_ASCII);
                var date = InternalDate.of(Instant.ofEpochSecond(1_700_000_001));
                sink.write(new FoundMessage("", Octets.wrap(text), flags, Optional.of(date), name));
            }
        }
    }

    private TemporaryFile zipped(ExportFormat format, List<String> names) throws IOException {
        var file = TemporaryFile.in(folder, true);
        try (var zip = new ZipSink(format, file)) {
            fill(zip, names);
            zip.finish();
        }
        return file;
    }

    private static Collected imported(String name, TemporaryFile file) throws IOException {
        var upload = new Origin.Upload(Path.of(name), file, Instant.EPOCH);
        return Collected.from(MailSource.of(upload, false, Optional.empty(), Clock.systemUTC()));
    }

    @ParameterizedTest
    @EnumSource
    void hasWhatADirectoryHas(ExportFormat format) throws IOException {
        try (MailSink sink = format.sink(folder.resolve("plain"))) {
            fill(sink, FOLDERS);
        }
        Collected expected = Collected.from(folder.resolve("plain"));
        try (TemporaryFile file = zipped(format, FOLDERS)) {
            Collected found = imported("ada.zip", file);
            assertEquals(List.of(), found.damaged);
            assertEquals(16, found.messages.size());
            assertEquals(expected.folders, found.folders);
            assertEquals(expected.places(), found.places());
            assertEquals(expected.texts(), found.texts());
            assertEquals(expected.flags(), found.flags());
            assertEquals(expected.dates(), found.dates());
        }
    }

    @ParameterizedTest
    @EnumSource
    void noNameLeadsOutOfTheArchive(ExportFormat format) throws IOException {
        try (TemporaryFile file = zipped(format, List.of("../up", "a/../../up", "..\\up"));
                var zip = new ZipInputStream(file.from(0))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                assertTrue(
                        folder.resolve(entry.getName().replace('\\', '/'))
                                .normalize()
                                .startsWith(folder),
                        entry.getName());
            }
            assertEquals(6, imported("ada.zip", file).messages.size());
        }
    }

    @Test
    void anUploadIsNeverLookedUpByItsName() throws IOException {
        try (var file = TemporaryFile.in(folder, true)) {
            file.write(
                    "Subject: alone\r\nFrom: a@example.org\r\n\r\ntext\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertEquals(
                    List.of(": alone"),
                    imported(Files.createDirectory(folder.resolve("mail")).toString(), file)
                            .places());
        }
    }

    @Test
    void aFailedWriteFailsTheWholeArchiveWithItsCause() throws IOException {
        var refusal = new MailException(MailError.LIMIT, "too many files");
        var once =
                new OutputStream() {
                    private int octets;

                    @Override
                    public void write(int octet) {
                        if (++octets == 100) {
                            throw refusal;
                        }
                    }
                };
        try (var zip = new ZipSink(ExportFormat.MAILDIR, once)) {
            assertThrows(MailException.class, () -> fill(zip, FOLDERS));
            assertSame(refusal, assertThrows(MailException.class, zip::finish));
        }
    }
}
