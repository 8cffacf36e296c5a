package io.culver.storage.embedded;

import io.culver.model.DataSize;
import io.culver.model.MailException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Holder;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RocksDB database of an embedded store. All column families share one write-ahead log, which
 * is written in order: so a synchronous write makes all earlier writes durable, too. Thread-safe.
 */
public final class Database implements AutoCloseable {
    /**
     * Largest chunk that RocksDB compresses, which is faster and keeps its memory uncompressed.
     * Also the largest message whose rows {@link WriteQueue} carries to the next write.
     */
    public static final int SMALL_CHUNK_OCTETS = 30 << 10;

    /** Maps a row. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(byte[] key, byte[] value);
    }

    @FunctionalInterface
    private interface Call<T> {
        T run() throws RocksDBException;
    }

    /**
     * Threads for reads from the disk: a virtual thread would block its carrier meanwhile, and a
     * few of them the whole process. The pool prefers the thread that worked last.
     */
    private static final int THREADS = 32;

    /** The key of a row that no table has. */
    private static final byte[] NO_ROW = {0};

    private static final Logger log = LoggerFactory.getLogger(Database.class);

    private final RocksOptions tuning;
    private final RocksDB rocks;
    private final List<ColumnFamilyHandle> handles;
    private final Map<ColumnFamily, ColumnFamilyHandle> families =
            new EnumMap<>(ColumnFamily.class);
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final WriteOptions unsynced = new WriteOptions().setSync(false);
    private final LastSync lastSync;
    private final DamagedFiles damaged;
    private final boolean areTablesGapless;
    private final boolean hasLatestFormat;
    private final WriteQueue writes;
    private final ExecutorService readers =
            new ForkJoinPool(THREADS, Database::newReader, null, true);
    private final ExecutorService cleaner =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("store-clean").factory());
    private final Map<ColumnFamily, DeletedValues> deletedValues =
            new EnumMap<>(ColumnFamily.class);

    /** Each call holds the read lock, so that RocksDB is not closed while it is in use. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    private final AtomicBoolean isFailing = new AtomicBoolean();
    private boolean isClosed;

    private Database(
            RocksOptions tuning,
            RocksDB rocks,
            List<ColumnFamilyHandle> handles,
            Path files,
            LastSync lastSync,
            boolean hasLatestFormat) {
        this.hasLatestFormat = hasLatestFormat;
        this.lastSync = lastSync;
        this.tuning = tuning;
        this.rocks = rocks;
        this.handles = handles;
        int next = 0;
        for (ColumnFamily family : ColumnFamily.values()) {
            families.put(family, handles.get(next++));
        }
        for (ColumnFamily family : List.of(ColumnFamily.OBJECT, ColumnFamily.CHUNK)) {
            ColumnFamilyHandle handle = Objects.requireNonNull(families.get(family));
            deletedValues.put(family, new DeletedValues(rocks, handle, files));
        }
        damaged = new DamagedFiles(files, this::liveFiles);
        long latest = rocks.getLatestSequenceNumber();
        areTablesGapless = latest == lastSync.number() || closeGap();
        writes = new WriteQueue(families, this::write);
    }

    private static ForkJoinWorkerThread newReader(ForkJoinPool pool) {
        var thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
        thread.setName("store-read-" + thread.getPoolIndex());
        return thread;
    }

    private void write(WriteBatch changes, boolean isSynced) throws RocksDBException {
        rocks.write(isSynced ? synced : unsynced, changes);
        if (isSynced && areTablesGapless) {
            lastSync.advance(rocks.getLatestSequenceNumber());
        }
    }

    /**
     * Makes the tables know the latest number. Earlier versions deleted empty ranges, whose numbers
     * reach no table; an {@link Inspection} would take them for lost changes.
     */
    private boolean closeGap() {
        try {
            rocks.delete(NO_ROW);
            flush();
            return true;
        } catch (RocksDBException e) {
            log.atDebug().setCause(e).log("Syncs are not noted until the next start");
            return false;
        }
    }

    private void flush() throws RocksDBException {
        try (var flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            rocks.flush(flush, handles);
        }
    }

    /**
     * Opens or creates the database.
     *
     * @param lastSync closed with the database
     */
    static Database open(EmbeddedConfig config, LastSync lastSync, boolean hasLatestFormat) {
        Path files = DataDirectory.database(config.directory());
        var tuning = new RocksOptions(config);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try {
            var rocks =
                    RocksDB.open(tuning.database(), files.toString(), tuning.families(), handles);
            return new Database(tuning, rocks, handles, files, lastSync, hasLatestFormat);
        } catch (RocksDBException e) {
            tuning.close();
            throw RocksFailures.ofOpening(config.directory(), e);
        }
    }

    /** If not, rows must be written as earlier versions read them. */
    public boolean hasLatestFormat() {
        return hasLatestFormat;
    }

    public Optional<byte[]> get(ColumnFamily family, byte[] key) {
        Cached cached = cached(family, key);
        return cached.mayBeOnDisk
                ? read(() -> Optional.ofNullable(rocks.get(families.get(family), key)))
                : cached.value;
    }

    /**
     * The values in the order of the keys. Empty for those that do not exist, but also for damaged
     * ones: only {@link #get} tells which.
     */
    public List<Optional<byte[]>> getReadable(ColumnFamily family, List<byte[]> keys) {
        List<Cached> cached = new ArrayList<>(keys.size());
        List<byte[]> others = new ArrayList<>();
        for (byte[] key : keys) {
            Cached value = cached(family, key);
            cached.add(value);
            if (value.mayBeOnDisk) {
                others.add(key);
            }
        }
        Iterator<byte[]> stored = Collections.emptyIterator();
        if (!others.isEmpty()) {
            var handles = Collections.nCopies(others.size(), families.get(family));
            stored = read(() -> rocks.multiGetAsList(handles, others)).iterator();
        }
        List<Optional<byte[]>> values = new ArrayList<>(keys.size());
        for (Cached it : cached) {
            values.add(it.mayBeOnDisk ? Optional.ofNullable(stored.next()) : it.value);
        }
        return values;
    }

    /**
     * What memory has of a row.
     *
     * @param value empty if there is none, or it may be on the disk
     */
    private record Cached(Optional<byte[]> value, boolean mayBeOnDisk) {}

    /** Reads memory only, so that this thread need not wait for the disk. */
    private Cached cached(ColumnFamily family, byte[] key) {
        Optional<byte[]> carried = writes.carried(family, key);
        if (carried.isPresent()) {
            return new Cached(carried, false);
        }
        use.readLock().lock();
        try {
            if (isClosed) {
                throw WriteQueue.closed();
            }
            var holder = new Holder<byte[]>();
            boolean mayExist = rocks.keyMayExist(families.get(family), key, holder);
            // An empty value can also mean that the index of a table is on the disk.
            Optional<byte[]> value =
                    Optional.ofNullable(holder.getValue()).filter(it -> it.length > 0);
            return new Cached(value, mayExist && value.isEmpty());
        } finally {
            use.readLock().unlock();
        }
    }

    /**
     * The rows from {@code from} (inclusive) to {@code to} (exclusive), in the order of their keys.
     */
    public <T> List<T> scan(
            ColumnFamily family, byte[] from, byte[] to, int limit, RowReader<T> reader) {
        return read(() -> rows(family, from, to, limit, Long.MAX_VALUE, reader));
    }

    /** The same, but ends with the row with which the values reach this size. */
    public <T> List<T> scan(
            ColumnFamily family, byte[] from, byte[] to, DataSize size, RowReader<T> reader) {
        return read(() -> rows(family, from, to, Integer.MAX_VALUE, size.octets(), reader));
    }

    private <T> List<T> rows(
            ColumnFamily family,
            byte[] from,
            byte[] to,
            int limit,
            long octetsMax,
            RowReader<T> reader)
            throws RocksDBException {
        try (var end = new Slice(to);
                var options = new ReadOptions().setIterateUpperBound(end);
                RocksIterator at = rocks.newIterator(families.get(family), options)) {
            List<T> rows = new ArrayList<>();
            long octets = 0;
            at.seek(from);
            while (at.isValid() && rows.size() < limit && octets < octetsMax) {
                byte[] value = at.value();
                rows.add(reader.read(at.key(), value));
                octets += value.length;
                at.next();
            }
            at.status();
            return rows;
        }
    }

    /**
     * Writes a batch synchronously: it is durable on return, and so are all earlier writes. Fails
     * with {@code OUTCOME_UNKNOWN} if the batch may exist after a restart although writing it
     * failed.
     */
    public void write(Batch.Content content) {
        write(content, true, RocksFailures::ofSyncedWrite);
    }

    /** Writes a batch that becomes durable with the next {@link #write}. */
    public void writeUnsynced(Batch.Content content) {
        write(content, false, RocksFailures::ofWrite);
    }

    /**
     * Puts a row that becomes durable with the next {@link #write}, and which {@link #get} returns
     * at once. Waits for the disk only if the row is large, or too many wait for the next write.
     */
    public void putUnsynced(ColumnFamily family, byte[] key, byte[] value) {
        if (!writes.carry(family, key, value)) {
            writeUnsynced(batch -> batch.put(family, key, value));
        }
    }

    private void write(
            Batch.Content content, boolean isSynced, Function<Status, MailException> refusal) {
        try {
            var _ = writes.write(Batch.of(content), isSynced).join();
            isFailing.set(false);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RocksDBException failure ? refused(failure, refusal) : e;
        }
    }

    /**
     * As {@link #writeUnsynced}, for a batch that deletes rows with large values. Frees their room
     * on the disk in the background once enough were deleted.
     */
    public void deleteUnsynced(ColumnFamily family, int rows, Batch.Content content) {
        writeUnsynced(content);
        DeletedValues values = Objects.requireNonNull(deletedValues.get(family));
        try {
            if (read(() -> values.add(rows))) {
                cleaner.execute(() -> free(values));
            }
        } catch (RejectedExecutionException _) {
            // The store is closing.
        }
    }

    /** Frees the room of deleted rows however few they are, and waits for that. */
    public void freeNow(ColumnFamily family) {
        DeletedValues values = Objects.requireNonNull(deletedValues.get(family));
        try {
            CompletableFuture.runAsync(() -> free(values), cleaner).join();
        } catch (RejectedExecutionException _) {
            // The store is closing.
        }
    }

    private void free(DeletedValues values) {
        use.readLock().lock();
        try {
            if (!isClosed) {
                values.free();
            }
        } catch (RocksDBException | UncheckedIOException e) {
            log.atDebug().setCause(e).log("Disk of deleted values not freed yet");
        } finally {
            use.readLock().unlock();
        }
    }

    /**
     * Copies the database as it is at one moment.
     *
     * @param files the new directory
     */
    void copyTo(Path files) throws IOException {
        Optional<RocksDBException> failure =
                read(() -> {
                    try (var copy = Checkpoint.create(rocks)) {
                        copy.createCheckpoint(files.toString());
                        return Optional.empty();
                    } catch (RocksDBException e) { // mostly of the other disk, not of the store
                        return Optional.of(e);
                    }
                });
        if (failure.isPresent()) {
            throw new IOException(failure.get().getMessage(), failure.get());
        }
    }

    /** Empty once the database is closed. */
    private List<String> liveFiles() {
        try {
            return read(() -> rocks.getLiveFiles(false).files);
        } catch (MailException _) {
            return List.of();
        }
    }

    private <T> T read(Call<T> call) {
        return call(call, RocksFailures::ofRead);
    }

    private <T> T call(Call<T> call, Function<Status, MailException> refusal) {
        try {
            return CompletableFuture.supplyAsync(() -> guarded(call, refusal), readers).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        } catch (RejectedExecutionException _) {
            throw WriteQueue.closed();
        }
    }

    private <T> T guarded(Call<T> call, Function<Status, MailException> refusal) {
        use.readLock().lock();
        try {
            if (isClosed) {
                throw WriteQueue.closed();
            }
            return call.run();
        } catch (RocksDBException e) {
            throw refused(e, refusal);
        } finally {
            use.readLock().unlock();
        }
    }

    private MailException refused(
            RocksDBException failure, Function<Status, MailException> refusal) {
        if (RocksFailures.isDamage(failure.getStatus())) {
            damaged.found(String.valueOf(failure.getMessage()));
        } else if (isFailing.compareAndSet(false, true)) {
            log.atError()
                    .setCause(failure)
                    .log("Store fails; further failures are logged once it has worked again");
        }
        return refusal.apply(failure.getStatus());
    }

    @Override
    public void close() {
        cleaner.shutdown();
        use.readLock().lock();
        try {
            if (isClosed) {
                return;
            }
            deletedValues.values().forEach(DeletedValues::cancel);
        } finally {
            use.readLock().unlock();
        }
        writes.close();
        use.writeLock().lock();
        try {
            if (isClosed) {
                return;
            }
            isClosed = true;
            deletedValues.values().forEach(DeletedValues::close);
            emptyLog();
            handles.forEach(ColumnFamilyHandle::close);
            rocks.close();
            synced.close();
            unsynced.close();
            tuning.close();
            lastSync.close();
        } finally {
            use.writeLock().unlock();
        }
        readers.shutdown();
    }

    /** Damage in a table costs a block; in the log, all that follows it. */
    private void emptyLog() {
        try {
            flush();
        } catch (RocksDBException e) {
            log.atDebug().setCause(e).log("Write-ahead log not emptied; the next start reads it");
        }
    }
}
