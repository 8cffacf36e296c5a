package io.culver.storage.embedded;

import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

/**
 * Frees the disk of deleted values in the blob files of a column family. RocksDB's own collection
 * is off: it moves a quarter of all values at each compaction, even if nothing was deleted, which
 * for a large store is many times what is written. It also waits for compactions, which a quiet
 * server does not have.
 */
final class DeletedValues implements AutoCloseable {
    /** Deleted rows for which it is worth looking. */
    private static final long ROWS_MIN = 512;

    /** The share of deleted rows, and of deleted octets in blob files, that may stay: a quarter. */
    private static final int SHARE = 4;

    /** The share of deleted octets that may stay while the disk is short of room. */
    private static final int SHARE_IF_SHORT = 256;

    /** Fewer octets are not worth a flush or a round. */
    static final long OCTETS_MIN = 1L << 20;

    /**
     * The octets in the oldest blob files that are rewritten at once, if there is room for them.
     */
    private static final long REWRITTEN_AT_ONCE = 1L << 30;

    /** A larger part is rewritten at once if otherwise more rounds than this were needed. */
    private static final int ROUNDS = 32;

    private final Rocks rocks;
    private final ColumnFamily family;
    private final DiskRoom room;
    private final AtomicLong rows = new AtomicLong();
    private final CompactRangeOptions everything =
            new CompactRangeOptions()
                    .setExclusiveManualCompaction(false)
                    .setBottommostLevelCompaction(BottommostLevelCompaction.kForce);

    DeletedValues(Rocks rocks, ColumnFamily family, DiskRoom room) {
        this.rocks = rocks;
        this.family = family;
        this.room = room;
    }

    /** Counts deleted rows. Returns whether there are enough to {@link #free} their room. */
    boolean add(int deleted) throws RocksDBException {
        long enough = Math.max(ROWS_MIN, property("rocksdb.estimate-num-keys") / SHARE);
        long sum = rows.addAndGet(deleted);
        return sum >= enough && rows.compareAndSet(sum, 0);
    }

    /** Takes minutes for a large store. Reads and writes continue meanwhile. */
    void free() throws RocksDBException {
        compact(); // deletes blob files in which no value is left, and counts garbage in the others
        double part = partToRewrite();
        for (int round = 0; part > 0 && round < 4 * ROUNDS; round++) {
            setCollection(rocks, family, true, part);
            try {
                compact();
            } finally {
                setCollection(rocks, family, false, part);
            }
            part = partToRewrite();
        }
    }

    /** Flushes the write buffers first, those of all column families. */
    private void compact() throws RocksDBException {
        rocks.db().compactRange(rocks.family(family), null, null, everything);
    }

    /** The share of the blob files to be rewritten next, beginning with the oldest; 0 if none. */
    private double partToRewrite() throws RocksDBException {
        long octets = property("rocksdb.live-blob-file-size");
        long deleted = property("rocksdb.live-blob-file-garbage-size");
        boolean isUrgent =
                deleted >= Math.max(OCTETS_MIN, octets / SHARE_IF_SHORT) && room.isShort();
        if (deleted == 0 || (deleted * SHARE < octets && !isUrgent)) {
            return 0;
        }
        long atOnce = Math.min(Math.max(REWRITTEN_AT_ONCE, octets / ROUNDS), room.free() / 2);
        long blobFiles = property("rocksdb.num-blob-files");
        if (atOnce < (octets - deleted) / blobFiles) {
            return 0;
        }
        double part = Math.min(1.0 / SHARE, (double) atOnce / octets);
        double oneFile = Math.min(1, 1.01 / blobFiles); // RocksDB rounds down to whole files
        return Math.max(part, oneFile);
    }

    /** Lets compactions rewrite this share of the blob files, beginning with the oldest. */
    static void setCollection(Rocks rocks, ColumnFamily family, boolean isOn, double part)
            throws RocksDBException {
        rocks.db()
                .setOptions(
                        rocks.family(family),
                        MutableColumnFamilyOptions.builder()
                                .setEnableBlobGarbageCollection(isOn)
                                .setBlobGarbageCollectionAgeCutoff(part)
                                .build());
    }

    private long property(String name) throws RocksDBException {
        return rocks.db().getLongProperty(rocks.family(family), name);
    }

    /** Ends {@link #free}, which fails then. */
    void cancel() {
        everything.setCanceled(true);
    }

    @Override
    public void close() {
        everything.close();
    }
}
