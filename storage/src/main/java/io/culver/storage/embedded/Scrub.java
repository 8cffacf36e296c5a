package io.culver.storage.embedded;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDBException;

/**
 * One rewrite of a database's files, after which they have nothing that was deleted or overwritten
 * before it began: the write-ahead log, the tables, the blob files, and the manifest, which names
 * keys of former tables. RocksDB itself rewrites a file only when enough new data arrive. ADR 0084
 */
final class Scrub implements AutoCloseable {
    /**
     * The steps in which blob files are rewritten if room is scarce. Each rewrites their tables.
     */
    private static final int STEPS = 32;

    /** RocksDB's defaults for the size at which it begins a new manifest. */
    private static final long MANIFEST_OCTETS = 1L << 30;

    private static final int MANIFEST_GROWTH_PERCENT = 500;

    private final Rocks rocks;
    private final List<ColumnFamily> families;
    private final LiveFiles files;
    private final DiskRoom room;
    private final Runnable touch;
    private final CompactRangeOptions everything =
            new CompactRangeOptions()
                    .setExclusiveManualCompaction(false)
                    .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);

    /** The free octets below which the disk is short of room; zero before the scrub runs. */
    private volatile long leastFree;

    private volatile boolean isCancelled;

    /**
     * Changes nothing yet.
     *
     * @param families those whose tables and blob files it rewrites
     * @param touch writes a change without effect
     */
    Scrub(
            Rocks rocks,
            List<ColumnFamily> families,
            LiveFiles files,
            DiskRoom room,
            Runnable touch) {
        this.rocks = rocks;
        this.families = families;
        this.files = files;
        this.room = room;
        this.touch = touch;
        everything.setCanceled(false); // a compaction notices only a flag that exists at its start
    }

    /** The database must stay open meanwhile. */
    void run() {
        try {
            requireRoom();
            requireSoundFiles();
            flush();
            for (ColumnFamily family : families) {
                if (!files.areCompact(family)) {
                    compact(family);
                }
                rewriteBlobs(family);
            }
            renewManifest();
        } catch (RocksDBException | IOException e) {
            throw isCancelled
                    ? noRoom()
                    : new MailException(
                            MailError.UNAVAILABLE, "Files not scrubbed: " + e.getMessage());
        }
    }

    private void requireRoom() throws RocksDBException, IOException {
        long spare = room.spare();
        leastFree = room.free() - spare;
        long shared =
                LiveFiles.size(files.of(families).stream().filter(LiveFiles::isShared).toList());
        if (room.isShort() || shared > spare / 2) {
            throw noRoom();
        }
    }

    /** After a compaction that meets damage, RocksDB refuses all writes. */
    private void requireSoundFiles() throws RocksDBException, IOException {
        for (Path file : files.of(families)) {
            if (isCancelled) {
                throw noRoom();
            }
            if (!files.isSound(file)) {
                throw new MailException(MailError.CORRUPTION, "Files not scrubbed: one is damaged");
            }
        }
    }

    /** RocksDB can rewrite only the oldest blob files, so all before a dead value are rewritten. */
    private void rewriteBlobs(ColumnFamily family) throws RocksDBException, IOException {
        if (!hasDeadBlobs(family)) {
            return;
        }
        Set<Path> old = Set.copyOf(files.blobs(family));
        for (int steps = STEPS; hasDeadBlobs(family); steps--) {
            List<Path> all = files.blobs(family);
            List<Path> left = all.stream().filter(old::contains).toList();
            if (left.isEmpty()) {
                return; // the dead values are those of later deletions
            }
            long octets = room.spare() / 2;
            int count = fitting(left, octets);
            if (count == 0 || steps == 0 || LiveFiles.size(left) / steps > octets) {
                throw noRoom();
            }
            double share = Math.min(1, (count + 0.01) / all.size()); // RocksDB rounds down
            DeletedValues.setCollection(rocks, family, true, share);
            try {
                compact(family);
            } finally {
                DeletedValues.setCollection(rocks, family, false, share);
            }
        }
    }

    private boolean hasDeadBlobs(ColumnFamily family) throws RocksDBException {
        return rocks.db()
                        .getLongProperty(
                                rocks.family(family), "rocksdb.live-blob-file-garbage-size")
                > 0;
    }

    /** How many of the first files have no more than these octets together. */
    private static int fitting(List<Path> files, long octets) {
        long sum = 0;
        for (int count = 0; count < files.size(); count++) {
            sum += files.get(count).toFile().length();
            if (sum > octets) {
                return count;
            }
        }
        return files.size();
    }

    private void compact(ColumnFamily family) throws RocksDBException {
        rocks.db().compactRange(rocks.family(family), null, null, everything);
    }

    /** Also replaces the write-ahead log. */
    private void flush() throws RocksDBException {
        try (var flush = new FlushOptions().setWaitForFlush(true)) {
            rocks.db().flush(flush, rocks.families());
        }
    }

    /** RocksDB begins a new manifest when it has to add to one that is too large. */
    private void renewManifest() throws RocksDBException {
        limitManifest(1, 0);
        try {
            touch.run();
            flush();
        } finally {
            limitManifest(MANIFEST_OCTETS, MANIFEST_GROWTH_PERCENT);
        }
    }

    /** RocksDB can change these options while it runs, but its builder for Java lacks them. */
    private void limitManifest(long octets, int growthPercent) throws RocksDBException {
        String[] names = {"max_manifest_file_size", "max_manifest_space_amp_pct"};
        String[] values = {Long.toString(octets), Integer.toString(growthPercent)};
        try {
            var constructor =
                    MutableDBOptions.class.getDeclaredConstructor(String[].class, String[].class);
            constructor.setAccessible(true);
            rocks.db().setDBOptions(constructor.newInstance(names, values));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("RocksDB's options have changed", e);
        }
    }

    private static MailException noRoom() {
        return new MailException(
                MailError.UNAVAILABLE,
                "Files not scrubbed: free room on the store's disk, or move its backups elsewhere");
    }

    /** For any thread, also while the database closes. */
    boolean lacksRoom() {
        return room.free() < leastFree;
    }

    /** Ends {@link #run}, which fails then. For any thread. */
    void cancel() {
        isCancelled = true;
        everything.setCanceled(true);
    }

    @Override
    public void close() {
        everything.close();
    }
}
