package io.culver.mailbox.contents;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.ReplacedPort;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.ContentRange;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.runtime.memory.HeapShare;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ReadContentsTest {
    private static final int SMALL = 6_000;
    private static final int MESSAGES = 200;

    private final Store memory = MemoryStore.open();
    private final AccountId account = new AccountId(UUID.randomUUID());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void stop() {
        threads.close();
    }

    /** Returns the range of the whole message. */
    private ContentRange write(int id, int size) {
        var email = new EmailId(id);
        var writes = new PendingWrites(Runnable::run);
        var content =
                new ContentWriter(
                        memory.blobs(),
                        account,
                        writes,
                        ContentBlob.of(account, email),
                        new DataSize(size),
                        false);
        content.write(ByteBuffer.wrap(octets(id, size)));
        memory.messages().put(account, email, content.finish());
        writes.throwFailure();
        return new ContentRange(email, new Span(0, size));
    }

    private static byte[] octets(int id, int size) {
        byte[] octets = new byte[size];
        new SplittableRandom(id).nextBytes(octets);
        return octets;
    }

    private List<byte[]> read(Store store, List<ContentRange> ranges, Runnable atFirst) {
        List<byte[]> all = new ArrayList<>();
        var current = new ByteArrayOutputStream();
        new ReadContents(store, threads, new DamagedContents(new SimpleMeterRegistry()))
                .readAhead(
                        account,
                        ranges,
                        (index, piece, isLast) -> {
                            if (all.isEmpty()) {
                                atFirst.run();
                            }
                            assertEquals(all.size(), index);
                            current.writeBytes(piece.toArray());
                            if (isLast) {
                                all.add(current.toByteArray());
                                current.reset();
                            }
                        });
        return all;
    }

    /** Every 50th message has several chunks, and every 20th is requested twice. */
    @Test
    void readsInTheRequestedOrder() {
        List<ContentRange> ranges = new ArrayList<>();
        for (int id = 1; id <= MESSAGES; id++) {
            ContentRange whole =
                    write(id, id % 50 == 0 ? 2 * MailboxLimits.CHUNK_OCTETS + id : SMALL);
            ranges.add(whole);
            if (id % 20 == 0) {
                ranges.add(new ContentRange(whole.email(), new Span(1_000, 10)));
            }
        }
        List<byte[]> all = read(memory, ranges, () -> {});
        assertEquals(ranges.size(), all.size());
        for (int i = 0; i < ranges.size(); i++) {
            Span span = ranges.get(i).span();
            int id = Math.toIntExact(ranges.get(i).email().value());
            ByteBuffer expected =
                    ByteBuffer.wrap(octets(id, Math.toIntExact(span.end())))
                            .position((int) span.offset())
                            .slice();
            assertArrayEquals(Octets.copyOf(expected).toArray(), all.get(i));
        }
    }

    /** The first message is not passed on before the store is asked for the second batch. */
    @Test
    void fetchesTheNextMessagesMeanwhile() {
        List<ContentRange> ranges = new ArrayList<>();
        for (int id = 1; id <= MESSAGES; id++) {
            ranges.add(write(id, SMALL));
        }
        var batches = new CountDownLatch(2);
        BlobStore observed =
                new BlobRows() {
                    @Override
                    public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
                        memory.blobs().putUnencrypted(blob, chunk, octets);
                    }

                    @Override
                    public Octets getUnencrypted(BlobId blob, int chunk) {
                        return memory.blobs().getUnencrypted(blob, chunk);
                    }

                    @Override
                    public Map<BlobId, Octets> beginnings(
                            AccountId owner, Map<EmailId, Blob> messages) {
                        batches.countDown();
                        return memory.blobs().beginnings(owner, messages);
                    }

                    @Override
                    public void delete(BlobId blob, int chunks) {
                        memory.blobs().delete(blob, chunks);
                    }
                };
        List<byte[]> all = read(ReplacedPort.in(memory, observed), ranges, () -> await(batches));
        assertEquals(MESSAGES, all.size());
    }

    /** Each read of a chunk waits until four have begun. */
    @Test
    void readsFourChunksAtOnce() {
        var begun = new CountDownLatch(4);
        Store store =
                observed(() -> {
                    begun.countDown();
                    await(begun);
                });
        int size = 8 * MailboxLimits.CHUNK_OCTETS;
        assertArrayEquals(
                octets(1, size), read(store, List.of(write(1, size)), () -> {}).getFirst());
    }

    @Test
    void readsAheadAcrossMessagesAndEachChunkOnce() {
        int size = MailboxLimits.CHUNK_OCTETS + 1;
        List<ContentRange> ranges = new ArrayList<>();
        for (int id = 1; id <= 10; id++) {
            EmailId email = write(id, size).email();
            ranges.add(new ContentRange(email, new Span(0, 100)));
            ranges.add(new ContentRange(email, new Span(100, size - 100)));
        }
        var reads = new AtomicInteger();
        var twoMessages = new CountDownLatch(4);
        Store store =
                observed(() -> {
                    reads.incrementAndGet();
                    twoMessages.countDown();
                });
        assertEquals(20, read(store, ranges, () -> await(twoMessages)).size());
        assertEquals(20, reads.get());
    }

    @Test
    void readsNoMoreForAClientThatTakesNothing() {
        var reads = new AtomicInteger();
        List<ContentRange> ranges = List.of(write(1, 20 * MailboxLimits.CHUNK_OCTETS));
        Runnable leave =
                () -> {
                    throw new CancellationException();
                };
        assertThrows(
                CancellationException.class,
                () -> read(observed(reads::incrementAndGet), ranges, leave));
        threads.close();
        assertEquals(4, reads.get());
    }

    @Test
    void passesOnWhatPrecedesAMissingMessage() {
        int size = MailboxLimits.CHUNK_OCTETS + 1;
        List<ContentRange> ranges = List.of(write(1, size), write(2, size), write(3, size));
        memory.blobs().delete(ContentBlob.of(account, ranges.get(1).email()), 2);
        memory.messages().delete(account, ranges.get(2).email());
        var contents =
                new ReadContents(memory, threads, new DamagedContents(new SimpleMeterRegistry()));
        for (ContentRange missing : ranges.subList(1, 3)) {
            var octets = new AtomicInteger();
            Executable read =
                    () ->
                            contents.read(
                                    account,
                                    List.of(ranges.getFirst(), missing),
                                    (_, piece, _) -> octets.addAndGet(piece.size()));
            assertEquals(
                    MailError.NO_SUCH_MESSAGE, assertThrows(MailException.class, read).error());
            assertEquals(size, octets.get());
        }
    }

    private List<ContentRange> writeMany(int count, int size) {
        return IntStream.rangeClosed(1, count).mapToObj(it -> write(it, size)).toList();
    }

    /** No chunk arrives before 3 MiB are requested. The client leaves at the first piece. */
    @Test
    void aDownloadReadsFarAheadButNoFurther() {
        List<ContentRange> ranges = writeMany(100, 2 * MailboxLimits.CHUNK_OCTETS);
        var reads = new AtomicInteger();
        var begun = new CountDownLatch(24);
        Store store =
                observed(() -> {
                    reads.incrementAndGet();
                    begun.countDown();
                    await(begun);
                });
        var contents =
                new ReadContents(store, threads, new DamagedContents(new SimpleMeterRegistry()));
        ReadContents.Sink leave =
                (_, _, _) -> {
                    throw new CancellationException();
                };

        assertThrows(CancellationException.class, () -> contents.readAhead(account, ranges, leave));

        int most =
                MailboxLimits.READ_AHEAD_OCTETS / MailboxLimits.CHUNK_OCTETS
                        + MailboxLimits.CHUNKS_AT_ONCE;
        eventually(() -> reads.get() >= most);
        threads.close();
        assertEquals(most, reads.get());
        assertEquals(HeapShare.READ_AHEAD.entries(1), contents.roomAhead());
    }

    @Test
    void aDownloadPassesOnWhatPrecedesAMissingMessage() {
        List<ContentRange> ranges = writeMany(50, 100_000);
        memory.blobs().delete(ContentBlob.of(account, ranges.get(33).email()), 1);
        var contents =
                new ReadContents(memory, threads, new DamagedContents(new SimpleMeterRegistry()));
        List<Integer> sent = new ArrayList<>();

        MailException failure =
                assertThrows(
                        MailException.class,
                        () ->
                                contents.readAhead(
                                        account, ranges, (index, _, _) -> sent.add(index)));

        assertEquals(MailError.NO_SUCH_MESSAGE, failure.error());
        assertEquals(IntStream.range(0, 33).boxed().toList(), sent);
        assertEquals(HeapShare.READ_AHEAD.entries(1), contents.roomAhead());
    }

    @Test
    void withoutRoomADownloadReadsOnItsOwnThread() {
        List<ContentRange> ranges = writeMany(20, 300_000);
        List<Thread> readers = new ArrayList<>();

        new SegmentsAhead(
                        ranges,
                        (_, _, _) -> readers.add(Thread.currentThread()),
                        threads,
                        new Semaphore(0))
                .sendAll((_, _, _) -> {});

        assertEquals(Collections.nCopies(20, Thread.currentThread()), readers);
    }

    /** Ranges that begin anywhere, are empty, repeat, or reach beyond the end. */
    @RepeatedTest(10)
    void readsAnyRanges(RepetitionInfo repetition) {
        var random = new SplittableRandom(repetition.getCurrentRepetition());
        int chunk = MailboxLimits.CHUNK_OCTETS;
        int[] sizes = {SMALL, chunk, chunk + 1, 2 * chunk, 6 * chunk + 7};
        long[] places = {0, 0, 1, chunk - 1, chunk, chunk + 1, 5L * chunk, Long.MAX_VALUE / 2};
        for (int id = 1; id <= sizes.length; id++) {
            write(id, sizes[id - 1]);
        }
        List<ContentRange> ranges = new ArrayList<>();
        for (int i = 0; i < 2 * repetition.getCurrentRepetition(); i++) {
            var span =
                    new Span(
                            places[random.nextInt(places.length)],
                            places[random.nextInt(places.length)]);
            ranges.add(new ContentRange(new EmailId(1 + random.nextInt(sizes.length)), span));
        }
        List<byte[]> all = read(memory, ranges, () -> {});
        for (int i = 0; i < ranges.size(); i++) {
            Span span = ranges.get(i).span();
            int id = Math.toIntExact(ranges.get(i).email().value());
            int size = sizes[id - 1];
            assertArrayEquals(
                    Arrays.copyOfRange(
                            octets(id, size),
                            (int) Math.min(span.offset(), size),
                            (int) Math.min(span.end(), size)),
                    all.get(i));
        }
    }

    /** The store, with a step before each read of a chunk. */
    private Store observed(Runnable step) {
        return ReplacedPort.in(
                memory,
                new BlobRows() {
                    @Override
                    public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
                        memory.blobs().putUnencrypted(blob, chunk, octets);
                    }

                    @Override
                    public Octets getUnencrypted(BlobId blob, int chunk) {
                        step.run();
                        return memory.blobs().getUnencrypted(blob, chunk);
                    }

                    @Override
                    public void delete(BlobId blob, int chunks) {
                        memory.blobs().delete(blob, chunks);
                    }
                });
    }

    private static void await(CountDownLatch event) {
        try {
            assertTrue(event.await(60, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
