package io.culver.search.ingest;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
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
import io.culver.search.index.CopiedIndex;
import io.culver.search.index.IndexOf07;
import io.culver.search.index.SkippedDocuments;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mail that 0.7 has cut, or whose worker has crashed, is indexed again; and no other mail is. */
class CutMailTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final String ROWS = "transferred yesterday\n".repeat(55_000);
    private static final String KEPT = ROWS.substring(0, 1 << 20);

    @TempDir private Path directory;

    private final MemoryFeed feed = new MemoryFeed();
    private final ManualTimer timer = new ManualTimer();
    private final List<MailText> unindexed = new ArrayList<>();
    private volatile Optional<SkipReason> failure = Optional.empty();
    private long lastId;
    private ModSeq seq = ModSeq.ZERO;
    private RenewingNode node;

    @BeforeEach
    void start() {
        node = new RenewingNode(directory, feed, this::read, timer);
    }

    @AfterEach
    void end() {
        feed.setStuck(false);
        node.close();
        timer.shutdownNow();
    }

    @Test
    void onlyCutMailIsReadAgainAndTheFirstSearchHasIt() throws IOException {
        append("\r\nharbour", "harbour");
        append("\r\n" + ROWS + "Zimmermann", KEPT);
        append("\r\n" + ROWS.substring(0, 900_000), ROWS.substring(0, 900_000));
        append("Content-Type: text/html\r\n\r\n<img src=data:," + "A".repeat(2 << 20) + ">a", "a");
        appendDocument("long", KEPT, SkippedDocuments.NONE);
        appendDocument("short", "invoice", SkippedDocuments.NONE);
        appendDocument("crashed", "", new SkippedDocuments(1, Set.of(SkipReason.CRASH)));
        indexAs07();

        assertEquals(List.of(2L, 5L), body("zimmermann"));
        assertEquals(List.of(6L, 7L), body("invoice"));
        assertTrue(node.renewal.start(ANNE).join());
        assertEquals(3, node.renewed.get());
        restart();
        assertFalse(node.indexes.isOutdatedOnDisk(ANNE, Instant.MIN));
    }

    @Test
    void bodiesAreNotSearchedUntilThenButHeadersAre() throws IOException {
        append("\r\n" + ROWS + "Zimmermann", KEPT);
        indexAs07();
        feed.setStuckAfter(0);
        node.follower.start(ANNE).join();
        eventually(feed::isStuck);

        assertEquals(List.of(), node.find(ANNE, new SearchCriteria.Header("To", "ada"), seq));
        var late = new Cancellation();
        late.cancel();
        List<SearchCriteria> wanted = List.of(new SearchCriteria.Body("zimmermann"));
        assertEquals(
                ModSeq.ZERO,
                node.messages.find(ANNE, wanted, seq, new Cancellation(), late).indexedSeq());
        var refusal =
                assertThrows(
                        MailException.class,
                        () -> node.messages.find(ANNE, wanted, seq, late, late));
        assertEquals(MailError.UNAVAILABLE, refusal.error());
    }

    @Test
    void aCopyWithCutMailIsNotSearchedInPlace() throws IOException {
        append("\r\nharbour", "harbour");
        indexAs07();
        assertEquals(Optional.of(seq), completeCopy());
        append("\r\n" + ROWS + "Zimmermann", KEPT);
        indexAs07();
        assertEquals(Optional.empty(), completeCopy());
    }

    @Test
    void whatIsIndexedDuringARollbackIsMendedAfterIt() throws IOException {
        append("\r\nharbour", "harbour");
        indexAs07();
        assertEquals(List.of(1L), body("harbour"));
        assertEquals(0, feed.octetsRead());
        restart();
        assertFalse(node.indexes.isOutdatedOnDisk(ANNE, Instant.MIN));
        assertEquals("10", node.indexes.lastCommit(ANNE).orElseThrow().format());

        append("\r\n" + ROWS + "Zimmermann", KEPT);
        indexAs07();
        assertEquals(List.of(2L), body("zimmermann"));
        restart();
        assertEquals("11", node.indexes.lastCommit(ANNE).orElseThrow().format());
    }

    @Test
    void searchesDoNotWaitForACutMessageThatIsDamaged() throws IOException {
        append("\r\nharbour", "harbour");
        append("\r\n" + ROWS + "harbour", KEPT);
        indexAs07();
        feed.setDamaged(Set.of(), Set.of(2L));
        assertEquals(List.of(1L), body("harbour"));

        eventually(() -> !timer.due.isEmpty());
        feed.setDamaged(Set.of(), Set.of());
        timer.due.remove().run();
        eventually(() -> body("harbour").equals(List.of(1L, 2L)));
    }

    @Test
    void aCopyIsNotSearchedInPlaceWhileADocumentWaitsForAWorker() throws IOException {
        append("\r\nharbour", "harbour");
        indexAs07();
        appendDocument("short", "", new SkippedDocuments(1, Set.of(SkipReason.START)));
        failure = Optional.of(SkipReason.START);
        assertEquals(Optional.empty(), completeCopy());

        indexAs07();
        assertEquals(Optional.empty(), completeCopy());
    }

    @Test
    void aDocumentThatCrashedEachWorkerIsLeftOutForGood() {
        failure = Optional.of(SkipReason.CRASH);
        appendDocument("short", "", SkippedDocuments.NONE);
        append("\r\ninvoice", "");
        assertEquals(List.of(2L), body("invoice"));

        restart();
        assertFalse(node.indexes.isOutdatedOnDisk(ANNE, Instant.MIN));
    }

    private Optional<ModSeq> completeCopy() throws IOException {
        var metrics = new AttachmentMetrics(new SimpleMeterRegistry());
        try (var files = FSDirectory.open(directory.resolve(ANNE.toString()));
                CopiedIndex copy = CopiedIndex.open(files, ANNE)) {
            return new CopyCompleter(feed, this::read, metrics).complete(ANNE, copy);
        }
    }

    private void append(String message, String kept) {
        seq = feed.append(ANNE, message);
        unindexed.add(new MailText(new EmailId(++lastId), List.of(), List.of(), List.of(kept)));
    }

    private void appendDocument(String name, String kept, SkippedDocuments skipped) {
        var mail = new MailWithAttachments("a", "b").attach("application/zip", name, new byte[9]);
        seq = feed.append(ANNE, mail.octets());
        unindexed.add(
                new MailText(
                        new EmailId(++lastId),
                        List.of(),
                        List.of(),
                        List.of(kept),
                        skipped.toNumber()));
    }

    private void indexAs07() throws IOException {
        node.close();
        var newest = feed.since(ANNE, seq, Optional.empty()).orElseThrow().newest().orElseThrow();
        IndexOf07.add(directory, ANNE, unindexed, newest);
        unindexed.clear();
        start();
    }

    private void restart() {
        node.close();
        start();
    }

    private DocumentText read(Document document) {
        if (failure.isPresent()) {
            return DocumentText.skipped(failure.get());
        } else if (!document.head().name().equals("long")) {
            return new DocumentText("invoice", Optional.empty());
        } else if (!document.head().isLong()) {
            return new DocumentText(KEPT, Optional.of(SkipReason.EXPANSION));
        }
        List.of(KEPT, " Zimmer", "mann").forEach(it -> assertTrue(document.parts().take(it, true)));
        return new DocumentText("", Optional.empty());
    }

    private List<Long> body(String text) {
        return node.find(ANNE, new SearchCriteria.Body(text), seq);
    }
}
