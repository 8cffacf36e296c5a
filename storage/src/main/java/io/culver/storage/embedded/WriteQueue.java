package io.culver.storage.embedded;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The writes of a database in the order in which they began. One thread writes all that wait as one
 * batch, so one sync makes all of them durable. Thread-safe.
 *
 * <p>A small row need not wait for the disk: it stays in memory until the next batch, which begins
 * with it. So the content of a new message and the log entry that refers to it cost one write.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Each batch contains everything that began before its last write. So no write succeeds if an
 *       earlier row is missing.
 *   <li>A carried row is in memory until it is in the database.
 *   <li>While callers wait, {@code isRunning} is true.
 * </ul>
 */
final class WriteQueue implements AutoCloseable {
    /** Octets after which a batch is full, as for RocksDB's own groups of writes. */
    private static final int BATCH_OCTETS = 1 << 20;

    /** Largest carried row. The chunks of a large message would make other writers wait. */
    private static final int CARRIED_ROW_OCTETS = 32 << 10;

    /** Octets of all carried rows. */
    private static final int CARRIED_OCTETS = 8 << 20;

    private final Writer writer;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("store-write").factory());
    private final Map<Batch.Row, byte[]> carried = new ConcurrentHashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Write> waiting = new ArrayDeque<>();
    private long carriedOctets;

    /** The number of waiting writes that are not carried rows. */
    private int awaited;

    private boolean isRunning;
    private boolean isClosed;

    WriteQueue(Writer writer) {
        this.writer = writer;
    }

    /** Writes batches to RocksDB atomically. May refuse them by a {@link MailException}. */
    @FunctionalInterface
    interface Writer {
        void write(List<Batch> batches, boolean isSynced) throws RocksDBException;
    }

    /**
     * A write that waits.
     *
     * @param carriedOctets size of a carried row; zero if a caller waits for the write
     * @param isNeeded false once a carried row was deleted
     * @param done completes once the write is in the database
     */
    private record Write(
            Batch batch,
            boolean isSynced,
            int carriedOctets,
            BooleanSupplier isNeeded,
            CompletableFuture<Boolean> done) {
        boolean isAwaited() {
            return carriedOctets == 0;
        }
    }

    /**
     * Writes a batch after all that waits.
     *
     * @param isSynced whether it and all earlier writes must be durable
     * @return fails with a {@link RocksDBException} if the batch, or an earlier row, could not be
     *     written; with a {@link MailException} if that was not tried
     */
    CompletableFuture<Boolean> write(Batch batch, boolean isSynced) {
        var write = new Write(batch, isSynced, 0, () -> true, new CompletableFuture<>());
        lock.lock();
        try {
            requireOpen();
            batch.deleted().forEach(carried::remove);
            waiting.add(write);
            awaited++;
            if (!isRunning) {
                isRunning = true;
                thread.execute(this::run);
            }
        } finally {
            lock.unlock();
        }
        return write.done;
    }

    /**
     * Puts a row with the next batch. Until then, {@link #carried} returns it. Returns false if the
     * row is too large to be carried, or there are too many.
     */
    boolean carry(ColumnFamily family, byte[] key, byte[] value) {
        int octets = key.length + value.length;
        lock.lock();
        try {
            requireOpen();
            if (octets > CARRIED_ROW_OCTETS || octets > CARRIED_OCTETS - carriedOctets) {
                return false;
            }
            var row = Batch.Row.of(family, key);
            var done = new CompletableFuture<Boolean>();
            var _ = done.thenRun(() -> carried.remove(row, value));
            carried.put(row, value);
            carriedOctets += octets;
            waiting.add(
                    new Write(
                            Batch.of(it -> it.put(family, key, value)),
                            false,
                            octets,
                            () -> carried.containsKey(row),
                            done));
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** A carried row that may not be in the database yet. */
    Optional<byte[]> carried(ColumnFamily family, byte[] key) {
        return carried.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(carried.get(Batch.Row.of(family, key)));
    }

    Stream<byte[]> carriedKeys(ColumnFamily family) {
        return carried.keySet().stream()
                .filter(it -> it.family() == family)
                .map(it -> it.key().array());
    }

    private void requireOpen() {
        if (isClosed) {
            throw closed();
        }
    }

    static MailException closed() {
        return new MailException(MailError.UNAVAILABLE, "The store is closed");
    }

    private void run() {
        boolean isFinished = false;
        try {
            while (isAnyAwaited()) {
                var _ = writeNext();
            }
            isFinished = true;
        } finally {
            if (!isFinished) {
                thread.execute(this::run); // an error ended this task, but callers may be waiting
            }
        }
    }

    private boolean isAnyAwaited() {
        lock.lock();
        try {
            isRunning = awaited > 0;
            return isRunning;
        } finally {
            lock.unlock();
        }
    }

    /** Writes one batch. Returns whether it succeeded. */
    private boolean writeNext() {
        List<Write> group = new ArrayList<>();
        Exception failure = null;
        boolean isWritten = false;
        try {
            List<Batch> batches = new ArrayList<>();
            long octets = 0;
            boolean isSynced = false;
            boolean isAwaited = false;
            // With at least one caller, so that a full disk does not delay the answer for ever.
            while (!isAwaited || octets < BATCH_OCTETS) {
                Write next = take();
                if (next == null) {
                    break;
                }
                group.add(next);
                if (next.isNeeded.getAsBoolean()) {
                    batches.add(next.batch);
                    octets += next.batch.octets();
                }
                isSynced |= next.isSynced;
                isAwaited |= next.isAwaited();
            }
            writer.write(batches, isSynced);
            isWritten = true;
        } catch (RocksDBException | MailException e) {
            failure = e;
        } finally {
            if (isWritten) {
                free(group);
                group.forEach(it -> it.done.complete(true));
            } else {
                putBack(group);
                // No caller waits for ever, whatever went wrong.
                fail(
                        group,
                        failure != null
                                ? failure
                                : new IllegalStateException("a write ended unexpectedly"));
            }
        }
        return isWritten;
    }

    private @Nullable Write take() {
        lock.lock();
        try {
            Write next = waiting.poll();
            if (next != null && next.isAwaited()) {
                awaited--;
            }
            return next;
        } finally {
            lock.unlock();
        }
    }

    private void free(List<Write> written) {
        lock.lock();
        try {
            written.forEach(it -> carriedOctets -= it.carriedOctets);
        } finally {
            lock.unlock();
        }
    }

    /** The next batch begins with the same carried rows, as later entries may refer to them. */
    private void putBack(List<Write> failed) {
        lock.lock();
        try {
            for (Write write : failed.reversed()) {
                if (!write.isNeeded.getAsBoolean()) {
                    carriedOctets -= write.carriedOctets;
                } else if (!write.isAwaited()) {
                    waiting.addFirst(write);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private static void fail(List<Write> group, Exception failure) {
        group.stream()
                .filter(Write::isAwaited)
                .forEach(it -> it.done.completeExceptionally(failure));
    }

    /** Refuses new writes, and finishes the others. */
    @Override
    public void close() {
        lock.lock();
        try {
            if (!isClosed) {
                isClosed = true;
                thread.execute(this::finish);
            }
        } finally {
            lock.unlock();
        }
        thread.close(); // waits, also if another thread closes the queue
    }

    private void finish() {
        while (!waiting.isEmpty() && writeNext()) {
            // the next batch
        }
    }
}
