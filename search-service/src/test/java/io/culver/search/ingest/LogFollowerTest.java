package io.culver.search.ingest;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.IndexKeys;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.IndexSource;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.limits.SearchLimits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failed run does not affect others. */
class LogFollowerTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));

    @TempDir private Path directory;
    private final MemoryFeed feed = new MemoryFeed();

    /** The JVM throws such errors when a memory-mapped file is truncated. */
    @Test
    void theNextRunResumesAfterAnError() throws Exception {
        var isBroken = new AtomicBoolean(true);
        IndexSource source =
                (_, _, _) -> {
                    if (isBroken.get()) {
                        throw new InternalError("a fault occurred in an unsafe memory access");
                    }
                    return Optional.empty();
                };
        ModSeq seq = feed.append(ANNE, "Subject: hello\r\n\r\n");
        try (var threads = new LuceneThreads(1);
                var indexes =
                        new OpenIndexes(
                                IndexSettings.of(directory),
                                source,
                                IndexKeys.none(),
                                Clock.systemUTC());
                var follower = follower(indexes, threads)) {
            var failure =
                    assertThrows(
                            ExecutionException.class,
                            () -> follower.start(ANNE).get(20, TimeUnit.SECONDS));
            assertInstanceOf(InternalError.class, failure.getCause());
            isBroken.set(false);
            assertEquals(seq, follower.start(ANNE).get(20, TimeUnit.SECONDS));
            assertIsUsedByNobody(indexes);
        }
    }

    /** An index of an interrupted run must not count as complete. */
    @Test
    void waitingCallersAreRefusedWhileStopping() throws Exception {
        var isFree = new CountDownLatch(1);
        try (var threads = new LuceneThreads(1);
                var indexes =
                        new OpenIndexes(
                                IndexSettings.of(directory),
                                (_, _, _) -> Optional.empty(),
                                IndexKeys.none(),
                                Clock.systemUTC())) {
            var blocked =
                    threads.submit(() -> assertDoesNotThrow(() -> await(isFree), "never free"));
            LogFollower follower = follower(indexes, threads);
            List<CompletableFuture<ModSeq>> all = new ArrayList<>();
            for (int i = 0; i <= SearchLimits.FOLLOWED_AT_ONCE; i++) {
                all.add(follower.start(withManyMessages(i)));
            }
            int rest = SearchLimits.FOLLOWED_AT_ONCE - SearchLimits.LONG_RUNS_AT_ONCE;
            // There are more runs than threads, so that one has not started.
            eventually(() -> follower.waiting() == rest);
            Thread closing = Thread.startVirtualThread(follower::close);

            var first = CompletableFuture.anyOf(all.toArray(CompletableFuture[]::new));
            var failure =
                    assertThrows(ExecutionException.class, () -> first.get(20, TimeUnit.SECONDS));

            var refusal = assertInstanceOf(MailException.class, failure.getCause());
            assertEquals(MailError.UNAVAILABLE, refusal.error());
            isFree.countDown();
            closing.join();
            all.forEach(run -> assertTrue(run.isDone()));
            blocked.join();
        }
    }

    private static boolean await(CountDownLatch latch) throws InterruptedException {
        return latch.await(20, TimeUnit.SECONDS);
    }

    private AccountId withManyMessages(int number) {
        var account = new AccountId(new UUID(1, number));
        for (int i = 0; i <= SearchLimits.SHORT_RUN_MESSAGES; i++) {
            feed.append(account, "Subject: " + i + "\r\n\r\n");
        }
        return account;
    }

    /** A leaked lease would keep the index from being closed or deleted. */
    private static void assertIsUsedByNobody(OpenIndexes indexes) throws IOException {
        indexes.delete(ANNE);
        assertEquals(0, indexes.count());
        assertTrue(indexes.accounts().isEmpty());
    }

    private LogFollower follower(OpenIndexes indexes, LuceneThreads threads) {
        return new LogFollower(
                feed,
                indexes,
                threads,
                DocumentReader.NONE,
                new AttachmentMetrics(new SimpleMeterRegistry()),
                (_, _) -> {});
    }
}
