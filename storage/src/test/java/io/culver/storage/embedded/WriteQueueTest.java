package io.culver.storage.embedded;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

class WriteQueueTest {
    private static final byte[] CONTENT = {1};
    private static final byte[] ENTRY = {2};
    private static final byte[] OTHER = {3};

    private final AtomicBoolean isDiskFull = new AtomicBoolean();
    private final CountDownLatch mayWrite = new CountDownLatch(1);

    /** The changes in each batch that was written, negative if it was synced. */
    private final List<Integer> batches = new CopyOnWriteArrayList<>();

    private RocksDB rocks;
    private WriteQueue queue;

    @BeforeEach
    void open(@TempDir Path directory) throws RocksDBException {
        rocks = RocksDB.open(directory.toString());
        queue = new WriteQueue(this::write);
    }

    @AfterEach
    void close() {
        mayWrite.countDown();
        queue.close();
        rocks.close();
    }

    private void write(List<Batch> group, boolean isSynced) throws RocksDBException {
        try {
            mayWrite.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        if (isDiskFull.get()) {
            throw new RocksDBException("full");
        }
        try (var options = new WriteOptions();
                var changes = new WriteBatch()) {
            for (Batch batch : group) {
                batch.addTo(changes, _ -> rocks.getDefaultColumnFamily());
            }
            rocks.write(options, changes);
            batches.add(isSynced ? -changes.count() : changes.count());
        }
    }

    private boolean carry(byte... key) {
        return queue.carry(ColumnFamily.CHUNK, key, key);
    }

    private CompletableFuture<Boolean> put(byte[] key, boolean isSynced) {
        return queue.write(Batch.of(it -> it.put(ColumnFamily.CHUNK, key, key)), isSynced);
    }

    @Test
    void carriesContentsWithTheEntry() throws RocksDBException {
        mayWrite.countDown();
        assertTrue(carry(CONTENT));
        assertTrue(carry(OTHER));
        assertArrayEquals(CONTENT, queue.carried(ColumnFamily.CHUNK, CONTENT).orElseThrow());
        assertTrue(put(ENTRY, true).join());
        assertEquals(List.of(-3), batches);
        assertArrayEquals(CONTENT, rocks.get(CONTENT));
        assertEquals(Optional.empty(), queue.carried(ColumnFamily.CHUNK, CONTENT));
    }

    @Test
    void writesAllThatWaitAtOnce() {
        var first = put(ENTRY, false);
        // Maybe the first batch has only the first write; the others wait until it is written.
        var others =
                IntStream.range(0, 50).mapToObj(i -> put(new byte[] {(byte) i}, true)).toList();
        mayWrite.countDown();
        assertTrue(first.join());
        others.forEach(CompletableFuture::join);
        assertEquals(51, batches.stream().mapToInt(Math::abs).sum());
        assertTrue(batches.size() <= 2, batches::toString);
    }

    /** Otherwise a later entry could refer to a message without octets. */
    @Test
    void keepsCarriedRowsOfAFailedBatch() throws RocksDBException {
        mayWrite.countDown();
        isDiskFull.set(true);
        assertTrue(carry(CONTENT));
        var failure = assertThrows(CompletionException.class, () -> put(ENTRY, true).join());
        assertInstanceOf(RocksDBException.class, failure.getCause());
        assertArrayEquals(CONTENT, queue.carried(ColumnFamily.CHUNK, CONTENT).orElseThrow());
        isDiskFull.set(false);
        assertTrue(put(OTHER, true).join());
        assertEquals(List.of(-2), batches);
        assertArrayEquals(CONTENT, rocks.get(CONTENT));
        assertEquals(null, rocks.get(ENTRY));
    }

    /** More rows than fit into a usual batch, which would otherwise fail without any caller. */
    @Test
    void answersOnAFullDiskHoweverManyRowsWait() {
        for (int i = 0; i < 200; i++) {
            assertTrue(queue.carry(ColumnFamily.CHUNK, new byte[] {(byte) i}, new byte[30_000]));
        }
        isDiskFull.set(true);
        mayWrite.countDown();
        assertThrows(CompletionException.class, () -> put(OTHER, true).join());
        isDiskFull.set(false);
        assertTrue(put(OTHER, true).join());
        assertEquals(List.of(-201), batches);
    }

    @Test
    void carriesAFewMegabytesAtMost() {
        byte[] value = new byte[30_000];
        int count = 0;
        while (queue.carry(
                ColumnFamily.CHUNK, new byte[] {(byte) count, (byte) (count >> 8)}, value)) {
            count++;
        }
        assertTrue(count > 200 && count < 300, "carried " + count);
        assertFalse(queue.carry(ColumnFamily.CHUNK, CONTENT, value));
        mayWrite.countDown();
        assertTrue(put(ENTRY, true).join());
        assertTrue(queue.carry(ColumnFamily.CHUNK, CONTENT, value));
        assertFalse(queue.carry(ColumnFamily.CHUNK, CONTENT, new byte[100_000]));
    }

    @Test
    void writesCarriedRowsWhenItIsClosed() throws RocksDBException {
        mayWrite.countDown();
        assertTrue(carry(CONTENT));
        queue.close();
        assertArrayEquals(CONTENT, rocks.get(CONTENT));
    }

    private CompletableFuture<Boolean> delete(byte... key) {
        return queue.write(Batch.of(it -> it.delete(ColumnFamily.CHUNK, key)), false);
    }

    @Test
    void deletesARowWhereverItIs() throws RocksDBException {
        mayWrite.countDown();
        assertTrue(carry(CONTENT));
        assertTrue(delete(CONTENT).join());
        assertEquals(List.of(1), batches);
        assertEquals(null, rocks.get(CONTENT));
        assertEquals(Optional.empty(), queue.carried(ColumnFamily.CHUNK, CONTENT));
        assertTrue(carry(CONTENT));
        assertTrue(put(ENTRY, true).join());
        assertTrue(delete(CONTENT).join());
        assertEquals(null, rocks.get(CONTENT));
    }

    /** On a full disk, the contents of refused messages must not keep small changes out. */
    @Test
    void forgetsDeletedRowsAlthoughTheDeletionFails() throws RocksDBException {
        mayWrite.countDown();
        isDiskFull.set(true);
        assertTrue(carry(CONTENT));
        assertThrows(CompletionException.class, () -> put(ENTRY, true).join());
        assertThrows(CompletionException.class, () -> delete(CONTENT).join());
        isDiskFull.set(false);
        assertTrue(put(OTHER, true).join());
        assertEquals(List.of(-1), batches);
        assertEquals(null, rocks.get(CONTENT));
    }
}
