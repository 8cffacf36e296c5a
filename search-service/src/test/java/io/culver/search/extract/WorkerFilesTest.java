package io.culver.search.extract;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.PrivateFiles;
import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the files of a worker are while it reads. */
@Tag("slow")
class WorkerFilesTest {
    private static final String WORD = "zqxkvbwrtplmn";

    @TempDir Path disk;
    private Path memory;
    private final AtomicBoolean isPlain = new AtomicBoolean();

    @BeforeEach
    void makeMemory() throws IOException {
        memory = Files.createTempDirectory(Path.of("/dev/shm"), "test-");
    }

    @AfterEach
    void freeMemory() throws IOException {
        PrivateFiles.deleteDirectory(memory);
    }

    private WorkerSettings settings(String service, Path inMemory) {
        return WorkerSettings.of(disk.resolve(service))
                .with(new WorkerSettings.Memory(inMemory, isPlain::get));
    }

    private static List<Path> below(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            return files.skip(1).toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of(); // a file has just been deleted
        }
    }

    private static boolean hasWord(Path root) {
        return below(root).stream()
                .anyMatch(it -> {
                    try {
                        return Files.readString(it, StandardCharsets.ISO_8859_1).contains(WORD);
                    } catch (IOException _) {
                        return false;
                    }
                });
    }

    /** Holds the end of a document back until its beginning is in a file, and returns where. */
    private List<Path> placesWhileReading(ReadByWorkers workers) {
        List<Path> places = new ArrayList<>();
        byte[] text =
                (WORD + " ".repeat(DocumentHead.CHUNK_MAX)).getBytes(StandardCharsets.US_ASCII);
        var end =
                new InputStream() {
                    @Override
                    public int read(byte[] octets, int offset, int length) {
                        return read();
                    }

                    @Override
                    public int read() {
                        eventually(() -> hasWord(disk) || hasWord(memory));
                        Stream.of(disk, memory)
                                .filter(WorkerFilesTest::hasWord)
                                .forEach(places::add);
                        return -1;
                    }
                };
        DocumentText read =
                workers.read(
                        "a.txt",
                        () -> new SequenceInputStream(new ByteArrayInputStream(text), end));
        assertTrue(read.text().contains(WORD));
        return places;
    }

    @Test
    void areOnTheDiskOnlyWhileTheStoreIsKnownToBePlain() throws IOException {
        isPlain.set(true);
        try (var workers = new ReadByWorkers(settings("a", memory))) {
            assertEquals(List.of(disk), placesWhileReading(workers));
            isPlain.set(false);
            assertEquals(List.of(memory), placesWhileReading(workers));

            // For these, the libraries make files of their own.
            byte[] nested =
                    SampleDocuments.zip(
                            "a.docx",
                            SampleDocuments.docx("first"),
                            "b.7z",
                            SampleDocuments.sevenZip("c.txt", "second"),
                            "d.pdf",
                            SampleDocuments.pdf("third"));
            String text = workers.read("a.zip", nested).text();
            assertTrue(Stream.of("first", "second", "third").allMatch(text::contains), text);
            assertEquals(List.of(), below(disk.resolve("a")));
            assertFalse(hasWord(memory));

            isPlain.set(true);
            assertEquals(List.of(disk), placesWhileReading(workers));
        }
        assertEquals(List.of(), below(memory));
    }

    @Test
    void withoutTheDirectoryNoDocumentIsRead() {
        try (var workers = new ReadByWorkers(settings("a", memory.resolve("none")))) {
            DocumentText read = workers.read("a.txt", SampleDocuments.octets(WORD));
            assertEquals(Optional.of(SkipReason.START), read.skipped());
            assertEquals(List.of(), below(disk));
        }
    }

    @Test
    void aStartDeletesOnlyWhatItsOwnServiceHasLeft() throws IOException {
        Files.writeString(
                ScratchDirectory.create(settings("a", memory)).path().resolve("document"), WORD);
        Path other = ScratchDirectory.create(settings("b", memory)).path();
        new ReadByWorkers(settings("a", memory)).close();
        assertEquals(List.of(other), below(memory));
    }
}
