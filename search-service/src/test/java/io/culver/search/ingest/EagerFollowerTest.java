package io.culver.search.ingest;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.culver.model.AccountId;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.IndexKeys;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.limits.SearchLimits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Which failures of indexing in advance are worth a warning. */
class EagerFollowerTest {
    @TempDir private Path directory;
    private final MemoryFeed feed = new MemoryFeed();
    private final AccountId account = new AccountId(UUID.randomUUID());

    @Test
    void aDeletedAccountIsNoWarning() throws Exception {
        feed.append(account, "Subject: hello\r\n\r\n");
        feed.delete(account);

        assertEquals(List.of(), linesOfOneRun());
    }

    @Test
    void anUnavailableLogIsAWarning() throws Exception {
        feed.append(account, "Subject: hello\r\n\r\n");
        feed.setDown(true);

        assertEquals(
                List.of("New mail could not be indexed; a retry or the next search indexes it"),
                linesOfOneRun());
    }

    private List<String> linesOfOneRun() throws Exception {
        var logger = (Logger) LoggerFactory.getLogger(EagerFollower.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try {
            var never = new CompletableFuture<Void>();
            var _ = timer.submit(() -> never.get()); // so that no delayed run or retry begins
            runOnce(timer);
        } finally {
            timer.shutdownNow();
            logger.detachAppender(lines);
        }
        return lines.list.stream()
                .filter(it -> String.valueOf(it.getKeyValuePairs()).contains(account.toString()))
                .map(ILoggingEvent::getMessage)
                .toList();
    }

    /** Returns once all threads that might log have ended. */
    private void runOnce(ScheduledExecutorService timer) throws Exception {
        var checker = new CompletableFuture<Thread>();
        try (var threads = new LuceneThreads(1);
                var indexes =
                        new OpenIndexes(
                                IndexSettings.of(directory),
                                (_, _, _) -> Optional.empty(),
                                IndexKeys.none(),
                                Clock.systemUTC());
                var follower =
                        new LogFollower(
                                feed,
                                indexes,
                                threads,
                                DocumentReader.NONE,
                                new AttachmentMetrics(new SimpleMeterRegistry()),
                                (_, _) -> {})) {
            var eager =
                    new EagerFollower(
                            follower,
                            true,
                            _ -> checker.complete(Thread.currentThread()),
                            _ -> false,
                            timer,
                            new Random(1));
            for (int i = 0; i < SearchLimits.NOTICES_MAX; i++) {
                eager.advanced(account, false);
            }
            checker.get().join();
            eventually(() -> follower.unfinished() == 0);
        }
    }
}
