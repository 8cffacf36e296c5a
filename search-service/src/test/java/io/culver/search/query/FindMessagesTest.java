package io.culver.search.query;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.Cancellation;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.ingest.AttachmentMetrics;
import io.culver.search.ingest.LogFollower;
import io.culver.search.ingest.MemoryFeed;
import io.culver.search.ingest.RecentReader;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The results of searches that run out of time. */
class FindMessagesTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(0, 1));
    private static final List<SearchCriteria> TEA = List.of(new SearchCriteria.Text("tea"));

    @TempDir private Path directory;
    private final MemoryFeed feed = new MemoryFeed();
    private final LuceneThreads threads = new LuceneThreads(1);
    private final Cancellation caller = new Cancellation();
    private OpenIndexes indexes;
    private LogFollower follower;
    private RecentReader recent;
    private FindMessages messages;

    @BeforeEach
    void open() {
        indexes = new OpenIndexes(IndexSettings.of(directory), Clock.systemUTC());
        var metrics = new AttachmentMetrics(new SimpleMeterRegistry());
        follower =
                new LogFollower(feed, indexes, threads, DocumentReader.NONE, metrics, (_, _) -> {});
        recent = new RecentReader(feed, indexes, follower, DocumentReader.NONE, metrics);
        messages =
                new FindMessages(indexes, threads, recent, follower, (_, _) -> true, (_, _) -> {});
    }

    @AfterEach
    void close() {
        feed.setStuck(false);
        recent.close();
        follower.close();
        threads.close();
        indexes.close();
    }

    @Test
    void aSlowSearchFailsWithLimit() {
        ModSeq seq = feed.append(ACCOUNT, "Subject: tea\r\n\r\n");
        assertEquals(1, messages.find(ACCOUNT, TEA, seq, caller, caller).emails().size());
        caller.cancel();
        assertEquals(MailError.LIMIT, refusal(seq));
    }

    @Test
    void anIndexThatIsStillBeingBuiltIsUnavailable() {
        ModSeq seq = feed.append(ACCOUNT, "Subject: tea\r\n\r\n");
        feed.setWhenStuck(caller::cancel);
        feed.setStuck(true);
        assertEquals(MailError.UNAVAILABLE, refusal(seq));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theFirstUseOfAnIndexCountsAsWaitingForIt() {
        ModSeq seq = feed.append(ACCOUNT, "Subject: tea\r\n\r\n");
        var free = new CompletableFuture<Boolean>();
        var _ = threads.submit(free.orTimeout(2, TimeUnit.MINUTES)::join);
        var indexWait = new Cancellation();
        indexWait.cancel();
        try {
            assertEquals(
                    ModSeq.ZERO, messages.find(ACCOUNT, TEA, seq, caller, indexWait).indexedSeq());
        } finally {
            free.complete(true);
        }
    }

    /** It cannot be answered in any other way. */
    @Test
    void aFuzzySearchThatWaitsTooLongForTheIndexCanBeRepeated() {
        ModSeq seq = feed.append(ACCOUNT, "Subject: tea\r\n\r\n");
        feed.setWhenStuck(caller::cancel);
        feed.setStuck(true);
        List<SearchCriteria> fuzzy =
                List.of(new SearchCriteria.Fuzzy(new SearchCriteria.Text("tee")));
        var refusal =
                assertThrows(
                        MailException.class,
                        () -> messages.find(ACCOUNT, fuzzy, seq, caller, caller));
        assertEquals(Cause.INDEX_NOT_READY, refusal.reason());
    }

    /** The caller scans the messages that the index lacks. */
    @Test
    void searchesAnOldIndexIfUpdatingTakesTooLong() {
        ModSeq first = feed.append(ACCOUNT, "Subject: tea\r\n\r\n");
        assertEquals(first, messages.find(ACCOUNT, TEA, first, caller, caller).indexedSeq());
        ModSeq second = feed.append(ACCOUNT, "Subject: green tea\r\n\r\n");
        var indexWait = new Cancellation();
        feed.setWhenStuck(indexWait::cancel);
        feed.setStuck(true);
        FindMessages.Found found = messages.find(ACCOUNT, TEA, second, caller, indexWait);
        assertEquals(first, found.indexedSeq());
        assertEquals(1, found.emails().getFirst().getLongCardinality());
    }

    @Test
    void findsNothingIfBuildingTakesTooLong() {
        ModSeq seq = feed.append(ACCOUNT, "Subject: tea\r\n\r\n");
        var indexWait = new Cancellation();
        feed.setWhenStuck(indexWait::cancel);
        feed.setStuck(true);
        FindMessages.Found found = messages.find(ACCOUNT, TEA, seq, caller, indexWait);
        assertEquals(ModSeq.ZERO, found.indexedSeq());
        assertTrue(found.emails().getFirst().isEmpty());
    }

    @Test
    void indexesAfterASearchHasStoppedWaiting() {
        ModSeq first = feed.append(ACCOUNT, "Subject: tea\r\n\r\n");
        assertEquals(first, messages.find(ACCOUNT, TEA, first, caller, caller).indexedSeq());
        ModSeq second = feed.append(ACCOUNT, "Subject: green tea\r\n\r\n");
        feed.trim(ACCOUNT);
        var indexWait = new Cancellation();
        feed.setWhenStuck(indexWait::cancel);
        feed.setStuck(true);
        assertEquals(first, messages.find(ACCOUNT, TEA, second, caller, indexWait).indexedSeq());

        feed.setStuck(false);

        eventually(() -> follower.messages() == 2);
    }

    @Test
    void anIndexIsBehindUntilASearchHasReadNewMail() {
        ModSeq first = feed.append(ACCOUNT, "Subject: tea\r\n\r\n");
        assertFalse(indexes.isBehind(ACCOUNT, first)); // it is not open
        assertEquals(1, messages.find(ACCOUNT, TEA, first, caller, caller).emails().size());
        assertFalse(indexes.isBehind(ACCOUNT, first));
        ModSeq second = feed.append(ACCOUNT, "Subject: green tea\r\n\r\n");
        assertTrue(indexes.isBehind(ACCOUNT, second));
        FindMessages.Found found = messages.find(ACCOUNT, TEA, second, caller, caller);
        assertEquals(2, found.emails().getFirst().getLongCardinality());
        assertFalse(indexes.isBehind(ACCOUNT, second));
    }

    private MailError refusal(ModSeq seq) {
        return assertThrows(
                        MailException.class, () -> messages.find(ACCOUNT, TEA, seq, caller, caller))
                .error();
    }
}
