package io.culver.storage.embedded;

import io.culver.file.FailedWrites;
import io.culver.file.Volume;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.WritePermit;
import io.culver.storage.FileScrub;
import io.culver.storage.WriteCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RocksDB database of an embedded store. All column families share one write-ahead log, which
 * is written in order: so a synchronous write makes all earlier writes durable, too. After a failed
 * write, it is {@linkplain Reopening opened again}. Thread-safe.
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

    private static final Logger log = LoggerFactory.getLogger(Database.class);

    private final Rocks rocks;
    private final RocksGuard guard;
    private final RocksWriter writer;
    private final Reopening reopening;
    private final WriteQueue writes;
    private final RowReads reads;
    private final DiskCleaner cleaner;
    private final Path files;
    private final DiskRoom room;
    private final AdmittedMail admitted;
    private final ScrubSchedule scrub;
    private volatile boolean isReadOnly;

    private Database(Rocks rocks, EmbeddedConfig config, LastSync lastSync) {
        this.rocks = rocks;
        files = DataDirectory.database(config.directory());
        var damaged = new DamagedFiles(files, this::liveFiles);
        guard = new RocksGuard(damaged);

        room = new DiskRoom(rocks, Volume.of(files));
        cleaner = new DiskCleaner(rocks, room, guard);
        admitted = new AdmittedMail(room, cleaner, guard);
        writer = new RocksWriter(rocks, lastSync);
        reopening = new Reopening(rocks, guard, writer, files);
        writes = new WriteQueue(reopening);
        reads = new RowReads(rocks, writes, guard);
        var live = new LiveFiles(rocks, files, damaged);
        scrub =
                new ScrubSchedule(
                        config,
                        cleaner,
                        guard,
                        this::isStopped,
                        it -> new Scrub(rocks, it, live, room, () -> write(RocksWriter.NO_CHANGE)));
    }

    /**
     * Opens or creates the database.
     *
     * @param lastSync closed with the database
     */
    static Database open(EmbeddedConfig config, LastSync lastSync) throws IOException {
        var rocks = new Rocks(config);
        try {
            rocks.open(lastSync.number());
        } catch (RocksDBException e) {
            throw RocksFailures.ofOpening(config.directory(), e);
        }
        return new Database(rocks, config, lastSync);
    }

    /**
     * Opens a database without changing any file. Another process may use it. Writes fail with
     * {@code CANNOT}.
     */
    public static Database openToRead(EmbeddedConfig config) {
        var rocks = new Rocks(config);
        try {
            rocks.openForReading();
        } catch (RocksDBException e) {
            throw RocksFailures.ofOpening(config.directory(), e);
        }
        var opened = new Database(rocks, config, new LastSync());
        opened.isReadOnly = true;
        return opened;
    }

    /** A write that RocksDB refuses would have the database opened again, for writing. */
    private void requireWritable() {
        if (isReadOnly) {
            throw new MailException(MailError.CANNOT, "The store is open only for reading");
        }
    }

    private boolean isStopped() {
        return reopening.stoppedBy().isPresent();
    }

    /** Writes nothing. */
    public WriteCondition condition() {
        try {
            FailedWrites failures = reopening.failures();
            Optional<String> stoppedBy = reopening.stoppedBy().map(RocksFailures::error);
            boolean isFull = stoppedBy.isEmpty() && admitted.isFull();
            return new WriteCondition(stoppedBy, isFull, failures.isRecent());
        } catch (MailException closed) {
            return new WriteCondition(Optional.ofNullable(closed.getMessage()), false, false);
        }
    }

    public Optional<byte[]> get(ColumnFamily family, byte[] key) {
        return reads.get(family, key);
    }

    /**
     * A value whose checksum the caller checks, as RocksDB's own takes ten times as long. If the
     * result is empty or wrong, only {@link #get} tells why, and reports a damaged file.
     */
    public Optional<byte[]> getUnchecked(ColumnFamily family, byte[] key) {
        return reads.getUnchecked(family, key);
    }

    /**
     * The values in the order of the keys. Empty for those that do not exist, but also for damaged
     * ones: only {@link #get} tells which.
     */
    public List<Optional<byte[]>> getReadable(ColumnFamily family, List<byte[]> keys) {
        return reads.getReadable(family, keys);
    }

    /**
     * The rows from {@code from} (inclusive) to {@code to} (exclusive), in the order of their keys.
     */
    public <T> List<T> scan(
            ColumnFamily family, byte[] from, byte[] to, int limit, RowReader<T> reader) {
        return reads.scan(family, from, to, limit, Long.MAX_VALUE, reader);
    }

    /** The same, but ends with the row with which the values reach this size. */
    public <T> List<T> scan(
            ColumnFamily family, byte[] from, byte[] to, DataSize size, RowReader<T> reader) {
        return reads.scan(family, from, to, Integer.MAX_VALUE, size.octets(), reader);
    }

    /**
     * All rows of a range that has few. If they are cached, no other thread is used; if not, the
     * reader may get a row twice.
     */
    public <T> List<T> scanFew(ColumnFamily family, byte[] from, byte[] to, RowReader<T> reader) {
        return reads.scanFew(family, from, to, reader);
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
        requireWritable();
        WritePermit.use();
        if (!writes.carry(family, key, value)) {
            writeUnsynced(batch -> batch.put(family, key, value));
        }
    }

    /** The keys of a range that {@link #putUnsynced} has put, and that a scan may not find yet. */
    public List<byte[]> unwrittenKeys(ColumnFamily family, byte[] from, byte[] to) {
        return writes.carriedKeys(family)
                .filter(it ->
                        Arrays.compareUnsigned(from, it) <= 0 && Arrays.compareUnsigned(it, to) < 0)
                .toList();
    }

    private void write(
            Batch.Content content, boolean isSynced, Function<Status, MailException> refusal) {
        requireWritable();
        WritePermit permit = WritePermit.current();
        permit.require();
        try {
            var _ = writes.write(Batch.of(content), isSynced).join();
            permit.noteWrite();
            guard.writeSucceeded();
        } catch (CompletionException e) {
            throw switch (e.getCause()) {
                case RocksDBException failure -> guard.refused(failure, refusal);
                case MailException stopped -> stopped;
                case null, default -> e;
            };
        }
    }

    /**
     * As {@link #writeUnsynced}, for a batch that deletes rows with large values. Frees their room
     * on the disk in the background once enough were deleted.
     */
    public void deleteUnsynced(ColumnFamily family, int rows, Batch.Content content) {
        writeUnsynced(content);
        cleaner.deleted(family, rows);
    }

    public FileScrub scrub() {
        return scrub;
    }

    /** Decides whether the disk has room for new mail. */
    public AdmittedMail admitted() {
        return admitted;
    }

    /**
     * Whether an existing file is on the file system of this database. That can be mounted twice,
     * as systemd does for a service, and each subvolume of Btrfs has a device number of its own.
     */
    boolean sharesDiskWith(Path other) throws IOException {
        String device = Files.getFileStore(files).name();
        return Files.getAttribute(files, "unix:dev").equals(Files.getAttribute(other, "unix:dev"))
                || (device.startsWith("/dev/") && device.equals(Files.getFileStore(other).name()));
    }

    /** The file of this database that has the name of a copy. */
    Path originalOf(Path copy) {
        return files.resolve(copy.getFileName());
    }

    /** Reads any table or blob file, without blocking the carrier of a virtual thread. */
    boolean isSound(Path file) {
        return guard.read(() -> DamagedFiles.isSound(file));
    }

    /** Frees the room of deleted rows however few they are, and waits for that. */
    public void freeNow(ColumnFamily family) {
        cleaner.freeNow(family);
    }

    /**
     * Copies the database as it is at one moment.
     *
     * @param files the new directory
     */
    void copyTo(Path files) throws IOException {
        Optional<RocksDBException> failure =
                guard.read(() -> {
                    try (var copy = Checkpoint.create(rocks.db())) {
                        copy.createCheckpoint(files.toString());
                        return Optional.empty();
                    } catch (RocksDBException e) { // mostly of the other disk, not of the store
                        return Optional.of(e);
                    }
                });
        if (failure.isPresent()) {
            // A store that has stopped writing says only "ShutdownInProgress".
            String reason =
                    reopening
                            .stoppedBy()
                            .map(it ->
                                    "the store's own disk takes no writes: "
                                            + RocksFailures.error(it))
                            .orElse(failure.get().getMessage());
            throw new IOException(reason, failure.get());
        }
    }

    /** Empty once the database is closed. */
    private List<String> liveFiles() {
        try {
            return guard.readHere(() -> rocks.db().getLiveFiles(false).files);
        } catch (MailException _) {
            return List.of();
        }
    }

    @Override
    public void close() {
        if (guard.ifOpen(cleaner::cancel)) {
            writes.close();
            reopening.close();
            guard.close(this::release);
        }
    }

    private void release() {
        cleaner.close();
        emptyLog();
        rocks.close();
        reads.close();
        writer.close();
    }

    /** Damage in a table costs a block; in the log, all that follows it. */
    private void emptyLog() {
        try {
            if (!isReadOnly && !isStopped() && room.allowsFlush()) {
                writer.flush();
            }
        } catch (RocksDBException e) {
            log.atDebug().setCause(e).log("Write-ahead log not emptied; the next start reads it");
        }
    }
}
