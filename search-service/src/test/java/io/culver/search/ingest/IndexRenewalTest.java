package io.culver.search.ingest;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.MailWithAttachments;
import io.culver.search.extract.Document;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CancelledException;
import io.culver.search.index.CommitStamp;
import io.culver.search.index.IndexFields;
import io.culver.search.index.IndexOf06;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.PreparedMail;
import io.culver.search.limits.SearchLimits;
import io.culver.search.query.FindMessages;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** Indexes catch up by themselves with a better decoder, and with faults that have passed. */
class IndexRenewalTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final String GREEK = "Content-Type: text/html\r\n\r\n&alpha;&beta; harbour";

    @TempDir private Path directory;
    private final MemoryFeed feed = new MemoryFeed();
    private final LuceneThreads threads = new LuceneThreads(2);
    private final ManualTimer timer = new ManualTimer();
    private final AtomicLong renewed = new AtomicLong();
    private final AtomicInteger failedStarts = new AtomicInteger();
    private final AtomicInteger parsed = new AtomicInteger();
    private RenewalBudget budget = new RenewalBudget(DataSize.ofMebibytes(8), System::nanoTime);
    private volatile boolean canStartWorkers = true;
    private volatile CompletableFuture<Boolean> workerStart =
            CompletableFuture.completedFuture(true);
    private ModSeq seq = ModSeq.ZERO;
    private OpenIndexes indexes;
    private IndexRenewal renewal;
    private LogFollower follower;
    private RecentReader recent;
    private FindMessages messages;

    @BeforeEach
    void start() {
        var metrics = new AttachmentMetrics(new SimpleMeterRegistry());
        indexes = new OpenIndexes(IndexSettings.of(directory), Clock.systemUTC());
        renewal =
                new IndexRenewal(
                        indexes,
                        it -> new RenewalPass(it, feed, indexes, threads, this::read, metrics),
                        (_, count) -> renewed.addAndGet(count),
                        timer,
                        new Random(1),
                        budget);
        follower =
                new LogFollower(
                        feed,
                        indexes,
                        threads,
                        this::read,
                        metrics,
                        (account, _) -> {
                            var _ = renewal.start(account);
                        });
        recent = new RecentReader(feed, indexes, follower, this::read, metrics);
        messages =
                new FindMessages(
                        indexes,
                        threads,
                        recent,
                        follower,
                        renewal::awaitBriefly,
                        renewal::awaitText);
    }

    private void stop() {
        renewal.close();
        recent.close();
        follower.close();
        indexes.close();
    }

    @AfterEach
    void end() {
        workerStart.complete(true);
        feed.setStuck(false);
        stop();
        threads.close();
        timer.shutdownNow();
    }

    @Test
    void aSearchRenewsTheMessagesOfAnEarlierVersionOnce() throws IOException {
        indexAsEarlier(3);
        seq = feed.expunge(ANNE, 2);

        eventually(() -> body("αβ").equals(List.of(1L, 3L)));

        assertTrue(renewal.start(ANNE).join());
        assertEquals(List.of(1L, 3L), body("harbour"));
        assertEquals(2, renewed.get());
        stop();
        start();
        assertFalse(indexes.isOutdatedOnDisk(ANNE, Instant.MIN));
    }

    @Test
    void aSweepRenewsIndexesThatNobodySearches() throws IOException {
        indexAsEarlier(SearchLimits.RENEWAL_STEP + 1);
        assertTrue(indexes.isOutdatedOnDisk(ANNE, Instant.MIN));

        try (var sweep = new RenewalSweep(indexes, follower, renewal, Clock.systemUTC())) {
            sweep.start();
            eventually(() -> renewed.get() == SearchLimits.RENEWAL_STEP + 1);
        }

        assertEquals(SearchLimits.RENEWAL_STEP + 1, body("αβ").size());
    }

    @Test
    void searchesFindWhatTheyFoundBeforeWhileTheRenewalRuns() throws IOException {
        indexAsEarlier(2);
        feed.setStuckAfter(0);
        messages =
                new FindMessages(
                        indexes, threads, recent, follower, (_, _) -> true, renewal::awaitText);
        follower.start(ANNE).join();
        eventually(feed::isStuck);

        assertEquals(List.of(1L, 2L), body("harbour"));
        assertEquals(List.of(1L, 2L), find(new SearchCriteria.Header("Subject", "می\u200Cرود")));
    }

    @Test
    void ofTheMessagesOf06OnlyThoseWithOtherSpellingsOrTooMuchTextAreReadAgain()
            throws IOException {
        String picture = "<img src=data:," + "A".repeat(5 << 20) + ">";
        indexAs06("harbour", "café “naïve” Straße", "τιμολόγιο", "請求 書", "فات\u0640ورة");
        String html = "Content-Type: text/html\r\n\r\n" + picture + "jammed";
        seq = feed.append(ANNE, html);
        seq = feed.append(ANNE, "Content-Type: image/png\r\n\r\n" + picture);
        indexAs06(Map.of(6, "", 7, ""));
        feed.setStuckAfter(html.length()); // after the message that searches wait for
        messages =
                new FindMessages(
                        indexes, threads, recent, follower, (_, _) -> true, renewal::awaitText);
        follower.start(ANNE).join();
        eventually(feed::isStuck);
        assertEquals(
                List.of(List.of(3L), List.of(4L), List.of(5L)),
                Stream.of("τιμολόγιο", "求 書", "ت\u0640و").map(this::body).toList());
        feed.setStuck(false);

        eventually(() -> renewed.get() == 4);
        assertEquals(
                List.of(List.of(3L), List.of(4L), List.of(5L), List.of(6L)),
                Stream.of("ΤΙΜΟΛΟΓΙΟ", "請求書", "فاتورة", "jammed").map(this::body).toList());
        stop();
        start();
        assertFalse(indexes.isOutdatedOnDisk(ANNE, Instant.MIN));
        assertEquals("10", indexes.lastCommit(ANNE).orElseThrow().format());
    }

    @Test
    void anIndexOf06WithEnglishMailIsNeitherReadNorWritten() throws IOException {
        indexAs06("harbour", "“ships” — café");
        Optional<CommitStamp> before = indexes.lastCommit(ANNE);
        feed.setStuckAfter(0);

        follower.start(ANNE).join();
        assertTrue(renewal.start(ANNE).join());
        assertFalse(indexes.isOutdated(ANNE) || feed.isStuck());
        stop();
        start();
        assertEquals(before, indexes.lastCommit(ANNE));
        assertEquals("8", before.orElseThrow().format());
    }

    @Test
    void aReviewMayChooseAnyMessageUntilItKnowsTheLargeOnes() throws IOException {
        indexAs06("harbour");
        try (OpenIndexes.Lease old = indexes.borrow(ANNE)) {
            assertTrue(old.index().review().mayChoose(1));
            old.index().review().chooseCut(() -> Roaring64NavigableMap.bitmapOf(2));
            assertFalse(old.index().review().mayChoose(1));
            assertTrue(old.index().review().mayChoose(2));
        }
    }

    private void indexAs06(String... bodies) throws IOException {
        Map<Integer, String> texts = new HashMap<>();
        for (String body : bodies) {
            String encoded =
                    Base64.getEncoder().encodeToString(body.getBytes(StandardCharsets.UTF_8));
            seq = feed.append(ANNE, "Content-Transfer-Encoding: base64\r\n\r\n" + encoded);
            texts.put(texts.size() + 1, body);
        }
        indexAs06(texts);
    }

    private void indexAs06(Map<Integer, String> texts) throws IOException {
        stop();
        IndexOf06.add(
                directory,
                ANNE,
                texts,
                feed.since(ANNE, seq, Optional.empty()).orElseThrow().newest().orElseThrow());
        start();
    }

    @Test
    void readsDocumentsAgainOnceWorkersStart() {
        canStartWorkers = false;
        appendDocuments(3);
        follower.start(ANNE).join();
        eventually(() -> !timer.due.isEmpty());
        assertEquals(List.of(1L, 2L, 3L), find(new SearchCriteria.Header("Subject", "a")));
        assertEquals(3 + 1, failedStarts.get(), "one for each message, and one for each pass");
        assertBodiesAreUnavailable();

        canStartWorkers = true;
        timer.due.remove().run();
        eventually(() -> renewed.get() == 3);
        assertEquals(List.of(1L, 2L, 3L), body("invoice"));
    }

    @Test
    void aSearchTriesTheWorkersWithoutWaitingForTheNextRetry() {
        canStartWorkers = false;
        appendDocuments(1);
        assertBodiesAreUnavailable();

        canStartWorkers = true;
        assertEquals(List.of(1L), body("invoice"));
    }

    @Test
    void aSearchWaitsWhileTheFirstPassStartsAWorker() {
        canStartWorkers = false;
        appendDocuments(1);
        follower.start(ANNE).join();
        stop();
        start();
        canStartWorkers = true;
        workerStart = new CompletableFuture<>();
        follower.start(ANNE).join();
        var impatient = new Cancellation();
        impatient.cancel();

        assertThrows(CancelledException.class, () -> renewal.awaitText(ANNE, impatient));

        workerStart.complete(true);
        assertEquals(List.of(1L), body("invoice"));
    }

    @Test
    void searchesDoNotWaitForTheDocumentOfADamagedMessage() {
        seq = feed.append(ANNE, GREEK);
        canStartWorkers = false;
        appendDocuments(1);
        assertBodiesAreUnavailable();

        feed.setDamaged(Set.of(), Set.of(2L));
        assertEquals(List.of(1L), body("harbour"));
    }

    private void assertBodiesAreUnavailable() {
        MailException refusal = assertThrows(MailException.class, () -> body("invoice"));
        assertEquals(MailError.UNAVAILABLE, refusal.error());
    }

    @Test
    void readsDocumentsOfRecentMessagesAgainAfterARestart() {
        seq = feed.append(ANNE, GREEK);
        assertEquals(List.of(1L), body("αβ"));
        canStartWorkers = false;
        appendDocuments(1);
        assertBodiesAreUnavailable();
        eventually(() -> !timer.due.isEmpty());
        stop();

        canStartWorkers = true;
        start();

        assertEquals(List.of(2L), body("invoice"));
    }

    @Test
    void findsOtherMessagesBesideDamagedOnesAndThoseAfterTheirRepair() {
        for (int i = 0; i < 4; i++) {
            seq = feed.append(ANNE, "Subject: tea\r\n\r\nharbour");
        }
        feed.setDamaged(Set.of(2L), Set.of(3L));
        assertEquals(List.of(1L, 4L), body("harbour"));
        assertEquals(List.of(1L, 3L, 4L), find(new SearchCriteria.Header("Subject", "tea")));
        eventually(() -> !timer.due.isEmpty());

        feed.setDamaged(Set.of(), Set.of());
        timer.due.remove().run();

        eventually(() -> body("harbour").equals(List.of(1L, 2L, 3L, 4L)));
    }

    @Test
    void aDocumentOfRecentMailIsParsedOnce() {
        seq = feed.append(ANNE, GREEK);
        assertEquals(List.of(1L), body("αβ"));
        appendDocuments(2);
        assertEquals(List.of(2L, 3L), body("invoice"));
        eventually(() -> follower.messages() == 3);
        stop();
        start();
        assertEquals(List.of(2L, 3L), body("invoice"));
        assertEquals(2, parsed.get());
    }

    @Test
    void aRenewalStopsAtItsBudgetAndSearchesGoOn() throws IOException {
        budget = new RenewalBudget(new DataSize(RenewalBudget.LEAST_OCTETS), () -> 0);
        indexAsEarlier(3 * SearchLimits.BATCH_MESSAGES);
        assertEquals(3 * SearchLimits.BATCH_MESSAGES, body("harbour").size());
        eventually(() -> budget.debt().isPositive());
        assertEquals(
                Duration.ofSeconds(SearchLimits.BATCH_MESSAGES).minus(RenewalBudget.SAVED),
                budget.debt());
    }

    /** Writes an index with undecoded entities and a joiner, and without a decoder's version. */
    private void indexAsEarlier(int count) throws IOException {
        List<PreparedMail> mails = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            seq = feed.append(ANNE, GREEK);
            var mail =
                    PreparedMail.of(
                            new MailText(
                                    new EmailId(i),
                                    List.of(),
                                    List.of(),
                                    List.of("&alpha;&beta; harbour")));
            mail.document().removeField("decoder");
            mail.document()
                    .add(
                            new StringField(
                                    IndexFields.HEADER, "subject: می\u200Cرود", Field.Store.NO));
            mails.add(mail);
        }
        try (OpenIndexes.Lease lease = indexes.borrow(ANNE)) {
            lease.index().add(mails);
            lease.index().setIndexedSeq(seq);
        }
        stop();
        start();
    }

    private void appendDocuments(int count) {
        for (int i = 0; i < count; i++) {
            var mail =
                    new MailWithAttachments("a", "b").attach("application/pdf", "c", new byte[9]);
            seq = feed.append(ANNE, mail.octets());
        }
    }

    private DocumentText read(Document document) {
        if (canStartWorkers) {
            workerStart.join();
            parsed.incrementAndGet();
            return new DocumentText("invoice", Optional.empty());
        }
        failedStarts.incrementAndGet();
        return DocumentText.skipped(SkipReason.START);
    }

    private List<Long> body(String text) {
        return find(new SearchCriteria.Body(text));
    }

    private List<Long> find(SearchCriteria criteria) {
        var caller = new Cancellation();
        FindMessages.Found found = messages.find(ANNE, List.of(criteria), seq, caller, caller);
        return Arrays.stream(found.emails().getFirst().toArray()).boxed().toList();
    }
}
