package io.culver.mailbox.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.mailbox.search.TextScan.Purpose;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.ReplacedPort;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.mime.text.TextFinder;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.LimitException;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.SearchCriteria;
import io.culver.runtime.Parallel;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** Which scans wait for which. */
@Timeout(120)
class TextScanTest {
    private static final SearchCriteria.OfText TEA = new SearchCriteria.Body("tea");
    private static final int SMALL = TextSearchLimits.SMALL_SCAN_MESSAGES;
    private static final int LARGE = SMALL + 1;

    /** The store holds back each read of this account until {@link #released} has a permit. */
    private final AccountId slow = new AccountId(UUID.randomUUID());

    private final AccountId anne = new AccountId(UUID.randomUUID());
    private final Semaphore held = new Semaphore(0);
    private final Semaphore released = new Semaphore(0);
    private final AtomicInteger reads = new AtomicInteger();
    private final Store memory = MemoryStore.open();
    private final TextScan scan =
            new TextScan(
                    ReplacedPort.in(memory, new HeldBlobs(memory.blobs())),
                    new DamagedContents(new SimpleMeterRegistry()),
                    LARGE,
                    Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                    () -> false);

    TextScanTest() {
        put(slow, 1, "tea");
        put(anne, 1, "tea");
    }

    @AfterEach
    void release() {
        released.release(1_000);
    }

    @Test
    void aSmallScanWaitsForNoOther() {
        takeAllTurns();
        beginHeld(Purpose.HEDGE);

        for (Purpose purpose : Purpose.values()) {
            assertEquals(1, found(anne, SMALL, purpose));
        }
        assertHasNoTurn(() -> readAtOnce(LARGE));
    }

    @Test
    void aScanOfFewMessagesNeedsATurnOnceItHasReadMuch() {
        int lines = Math.toIntExact(TextSearchLimits.SMALL_SCAN_OCTETS.octets() / 64);
        put(anne, 2, ("x".repeat(62) + "\r\n").repeat(lines));
        takeAllTurns();

        readAtOnce(1);
        assertHasNoTurn(() -> readAtOnce(2));
    }

    @Test
    void aHedgeTakesNoTurnFromOtherScansAndWaitsForNone() {
        beginHeld(Purpose.HEDGE);

        assertHasNoTurn(() -> found(anne, LARGE, Purpose.HEDGE));
        takeAllTurns();
    }

    @Test
    void aScanThatWaitsContinuesWhenATurnIsFree() {
        takeAllTurns();
        Future<Long> waiting =
                Parallel.begin(Parallel.NEW_THREADS, () -> found(anne, LARGE, Purpose.ONLY_SOURCE));
        assertFalse(waiting.isDone());

        released.release();

        assertEquals(1, Parallel.await(waiting));
    }

    @Test
    void aCancelledHedgeReadsNothingMoreAndReturnsItsTurn() throws InterruptedException {
        for (int email = 2; email <= 200; email++) {
            put(slow, email, "tea");
        }
        Thread loser =
                Thread.startVirtualThread(() ->
                        assertThrows(MailException.class, () -> found(slow, LARGE, Purpose.HEDGE)));
        held.acquire();

        loser.interrupt();
        release();

        assertTrue(loser.join(Duration.ofMinutes(1)));
        assertEquals(1, reads.get());
        assertEquals(1, found(anne, LARGE, Purpose.HEDGE));
    }

    private void takeAllTurns() {
        for (int turn = 0; turn < TextSearchLimits.SCANS_AT_ONCE; turn++) {
            beginHeld(Purpose.ONLY_SOURCE);
        }
    }

    private void beginHeld(Purpose purpose) {
        var _ = Parallel.begin(Parallel.NEW_THREADS, () -> found(slow, LARGE, purpose));
        held.acquireUninterruptibly();
    }

    private long found(AccountId account, int messages, Purpose purpose) {
        return scan.scan(account, List.of(TEA), emails(messages), purpose)
                .getFirst()
                .emails()
                .getLongCardinality();
    }

    /** Reads Anne's messages without any time to wait for a turn. */
    private void readAtOnce(int messages) {
        var budget =
                new TextScan.Budget(
                        TextSearchLimits.SCAN_OCTETS, Duration.ZERO, MailboxLimit.SCAN_TIME);
        scan.read(
                anne,
                emails(messages),
                List.of(TEA),
                budget,
                (_, text, _) -> {
                    var _ = text.apply(TextFinder.of(List.of(TEA)));
                });
    }

    private static void assertHasNoTurn(Executable reading) {
        assertEquals("scans-at-once", assertThrows(LimitException.class, reading).limit());
    }

    /** Those that were not stored count for the size of a scan, but cost no time. */
    private static List<EmailId> emails(int count) {
        return LongStream.rangeClosed(1, count).mapToObj(EmailId::new).toList();
    }

    private void put(AccountId account, long email, String body) {
        byte[] mail = ("Subject: a\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII);
        var writes = new PendingWrites(Runnable::run);
        var blob = new BlobId(UUID.randomUUID());
        var content =
                new ContentWriter(
                        memory.blobs(), account, writes, blob, new DataSize(mail.length), false);
        content.write(ByteBuffer.wrap(mail));
        memory.messages().put(account, new EmailId(email), content.finish());
        writes.await();
        writes.throwFailure();
    }

    private final class HeldBlobs extends BlobRows {
        private final BlobStore blobs;

        HeldBlobs(BlobStore blobs) {
            this.blobs = blobs;
        }

        @Override
        public Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> some) {
            if (account.equals(slow)) {
                reads.incrementAndGet();
                held.release();
                released.acquireUninterruptibly();
            }
            return blobs.beginnings(account, some);
        }

        @Override
        public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
            blobs.putUnencrypted(blob, chunk, octets);
        }

        @Override
        public Octets getUnencrypted(BlobId blob, int chunk) {
            return blobs.getUnencrypted(blob, chunk);
        }

        @Override
        public void delete(BlobId blob, int chunks) {
            blobs.delete(blob, chunks);
        }
    }
}
