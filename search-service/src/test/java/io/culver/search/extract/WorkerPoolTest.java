package io.culver.search.extract;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.extract.worker.WorkerMain;
import io.culver.search.limits.SearchLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers that crash, hang or send malformed responses. */
@Tag("slow")
class WorkerPoolTest {
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration LONG = ReadByWorkers.LONG;

    @TempDir private Path directory;
    private ReadByWorkers workers;

    @BeforeEach
    void start() {
        workers = new ReadByWorkers(settings(FaultyWorker.class.getName(), LONG));
    }

    @AfterEach
    void stop() throws IOException {
        workers.close();
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(0, left.count());
        }
    }

    private WorkerSettings settings(String main, Duration idle) {
        return new WorkerSettings(directory, 2, DataSize.ofMebibytes(32), idle, main);
    }

    @ParameterizedTest
    @CsvSource({
        "die, CRASH",
        "cut, CRASH",
        "hoard, MEMORY",
        "print, ANSWER",
        "odd code, ANSWER",
        "negative, ANSWER",
        "no text, ANSWER",
        "endless, ANSWER",
        "larger than memory, ANSWER",
    })
    void aFaultOnlyAffectsItsDocument(String fault, SkipReason reason) {
        assertEquals(DocumentText.skipped(reason), read(fault));
        assertEquals(text("next"), read("next"));
        assertEquals(1, workers.count());
    }

    @Test
    void aBusyWorkerIsFollowedByAnOptimizedOneWhoseCompilerCostsNoDocument() {
        for (int i = 0; i < SearchLimits.WORKER_DOCUMENTS; i++) {
            assertEquals(text("1"), read("compiler"));
        }
        assertEquals(text("4"), read("compiler"));

        assertEquals(text("1"), read("slow if optimized", SHORT));
    }

    /** Otherwise it would not find its classes below a directory such as /home/jürgen. */
    @Test
    void aWorkerReadsFileNamesAsUtf8() {
        assertEquals(text("UTF-8"), read("file names"));
    }

    /** The index reads a document again that was skipped for this reason. */
    @Test
    void aFullDiskIsNotBlamedOnTheDocument() throws IOException {
        workers.close();
        workers =
                new ReadByWorkers(
                        new WorkerSettings(
                                directory,
                                1,
                                DataSize.ofMebibytes(128),
                                LONG,
                                WorkerMain.class.getName()));
        DocumentText sound = read("first", "a.bin");
        try (Stream<Path> scratch = Files.list(directory)) {
            Path document = scratch.findFirst().orElseThrow().resolve("document");
            Files.createSymbolicLink(document, Path.of("/dev/full"));
        }
        assertEquals(DocumentText.skipped(SkipReason.START), read("second", "a.bin"));
        assertEquals(sound, read("second", "a.bin"));
    }

    @Test
    void killsAHangingWorker() {
        assertEquals(DocumentText.skipped(SkipReason.TIME), read("hang", SHORT));
        assertEquals(text("next"), read("next"));
    }

    /** It ends long before a worker that hangs would. */
    @Test
    void killsAWorkerThatUsesUpItsProcessorTime() {
        assertEquals(DocumentText.skipped(SkipReason.TIME), read("spin", SHORT));
        assertTrue(workers.used().isPositive());
        assertTrue(workers.used().compareTo(SHORT.multipliedBy(3)) < 0, workers.used()::toString);
        assertEquals(text("next"), read("next"));
    }

    @Test
    void killsAWorkerThatReadsNoInput() {
        byte[] large = new byte[10 << 20];
        DocumentText text =
                workers.read("key", "deaf", () -> new ByteArrayInputStream(large), SHORT);
        assertEquals(DocumentText.skipped(SkipReason.TIME), text);
        assertEquals(text("next"), read("next"));
    }

    @Test
    void retriesADocumentThatCrashedItsWorkerThreeTimesAtOnce() {
        List<String> events = new ArrayList<>();
        var parts =
                new DocumentText.Parts() {
                    @Override
                    public boolean take(String text, boolean isRunning) {
                        return events.add(text);
                    }

                    @Override
                    public void restart() {
                        events.add("again");
                    }
                };
        assertEquals(
                DocumentText.skipped(SkipReason.CRASH),
                workers.readLong("die after a part", new byte[0], parts));
        assertEquals("part again part again part again part", String.join(" ", events));
    }

    @Test
    void returnsTheTextOfTheThirdRetry() {
        var attempts = new AtomicInteger();
        Supplier<InputStream> octets =
                () -> new ByteArrayInputStream(new byte[attempts.incrementAndGet() <= 3 ? 1 : 0]);
        assertEquals(text("read"), workers.read("die of content", octets));
    }

    @Test
    void skipsADocumentThatMadeItsWorkerFail() {
        assertEquals(DocumentText.skipped(SkipReason.CRASH), read("same key", "die"));
        assertEquals(DocumentText.skipped(SkipReason.CRASH), read("same key", "would be read"));
        assertEquals(text("read"), read("other key", "read"));
    }

    @Test
    void retriesADocumentAfterAUsedWorkerDied() {
        assertEquals(text("first"), read("first"));
        assertEquals(text("young"), read("die of age"));
    }

    @Test
    void continuesAfterADocumentThatCannotBeRead() {
        var refusal = new MailException(MailError.NO_SUCH_MESSAGE, "gone");
        var failure =
                assertThrows(
                        MailException.class,
                        () -> workers.read("key", "a", () -> failing(refusal), LONG));
        assertEquals(refusal, failure);
        assertEquals(text("next"), read("next"));
        assertEquals(text("the same"), read("key", "the same"));
    }

    @Test
    void stopsAnIdleWorker() {
        try (var brief = new ReadByWorkers(settings(FaultyWorker.class.getName(), SHORT))) {
            assertEquals(text("a"), brief.read("a", new byte[0]));
            eventually(() -> brief.count() == 0);
            assertEquals(text("b"), brief.read("b", new byte[0]));
        }
    }

    @Test
    void limitsTheNumberOfWorkers() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var texts =
                    Stream.of("a", "b", "c", "d", "e", "f")
                            .map(name -> threads.submit(() -> read(name)))
                            .toList();
            for (var read : texts) {
                assertEquals(Optional.empty(), read.get().skipped());
            }
        }
        assertTrue(workers.count() <= 2);
    }

    @Test
    void skipsAllDocumentsIfNoWorkerStarts() {
        try (var none = new ReadByWorkers(settings("no.such.Worker", LONG))) {
            assertEquals(DocumentText.skipped(SkipReason.START), none.read("a", new byte[0]));
            assertEquals(0, none.count());
        }
    }

    @Test
    void closingStopsRunningWorkers() throws Exception {
        var begun = new CountDownLatch(1);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var hanging =
                    threads.submit(() ->
                            workers.read(
                                    "key",
                                    "hang",
                                    () -> {
                                        begun.countDown();
                                        return new ByteArrayInputStream(new byte[1]);
                                    },
                                    LONG));
            begun.await();
            workers.close();
            var failure = assertThrows(ExecutionException.class, hanging::get);
            assertInstanceOf(MailException.class, failure.getCause());
        }
        assertThrows(MailException.class, () -> read("a"));
    }

    private DocumentText read(String name) {
        return workers.read(name, new byte[100]);
    }

    private DocumentText read(String name, Duration time) {
        return workers.read("key", name, () -> new ByteArrayInputStream(new byte[100]), time);
    }

    private DocumentText read(String key, String name) {
        return workers.read(key, name, () -> new ByteArrayInputStream(new byte[100]), LONG);
    }

    private static DocumentText text(String text) {
        return new DocumentText(text, Optional.empty());
    }

    private static InputStream failing(MailException refusal) {
        return new InputStream() {
            @Override
            public int read() {
                throw refusal;
            }

            @Override
            public int read(byte[] target, int offset, int length) {
                throw refusal;
            }
        };
    }
}
