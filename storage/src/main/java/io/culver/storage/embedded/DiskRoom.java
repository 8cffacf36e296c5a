package io.culver.storage.embedded;

import io.culver.file.Volume;
import java.time.Duration;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Measures the room on the disk of a database, which must be open. Thread-safe. */
final class DiskRoom {
    /**
     * A large store keeps this fraction of its size free. Freeing rewrites its files in rounds, and
     * the less room there is, the more rounds it needs.
     */
    static final int STORE_SHARE = 32;

    /** More than the write buffers can hold. */
    private static final long UNFLUSHED_MAX = 1L << 30;

    /** For the indexes of new tables, and for the manifest. */
    private static final long FLUSH_OVERHEAD = 2L << 20;

    /** Measuring the store visits all its files. */
    private static final Duration SIZE_AGE = Duration.ofSeconds(10);

    private final Rocks rocks;
    private final Volume volume;
    private volatile long storeSize;
    private volatile long measured = System.nanoTime() - SIZE_AGE.toNanos();

    DiskRoom(Rocks rocks, Volume volume) {
        this.rocks = rocks;
        this.volume = volume;
    }

    long free() {
        return volume.free();
    }

    /** A quick check, for which the database need not be open. */
    boolean hasPlenty(long octets) {
        long reserveMax = Math.max(volume.reserve(), volume.size() / STORE_SHARE);
        return free() - UNFLUSHED_MAX - octets > reserveMax;
    }

    /**
     * Whether the reserve stays free when these octets and the write buffers are in files. Overdue
     * compactions count, too: they grow with each write, and could outgrow the reserve.
     */
    boolean has(long octets) throws RocksDBException {
        long reserve = reserve();
        long overdue =
                rocks.db().getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes");
        return free() - unflushed() - Math.min(overdue, reserve) - octets >= reserve;
    }

    /** Whether less than half of the reserve is left. */
    boolean isExhausted() throws RocksDBException {
        return free() < reserve() / 2;
    }

    /** Whether new mail is refused, or soon will be. */
    boolean isShort() throws RocksDBException {
        return !has(reserve() / 2);
    }

    /** The octets that can be written before the disk {@link #isShort}. */
    long spare() throws RocksDBException {
        return free() - unflushed() - reserve() * 3 / 2;
    }

    private long reserve() throws RocksDBException {
        long now = System.nanoTime();
        if (now - measured >= SIZE_AGE.toNanos()) {
            storeSize =
                    rocks.db().getAggregatedLongProperty("rocksdb.live-sst-files-size")
                            + rocks.db().getAggregatedLongProperty("rocksdb.live-blob-file-size");
            measured = now;
        }
        return Math.max(volume.reserve(), storeSize / STORE_SHARE);
    }

    long unflushed() throws RocksDBException {
        return rocks.db().getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables");
    }

    /** After a flush that does not fit, RocksDB refuses all writes, and so all deletions. */
    boolean allowsFlush() throws RocksDBException {
        long free = free() - FLUSH_OVERHEAD;
        return unflushed() < free || undeletedInBuffers() < free;
    }

    /** A flush leaves out the rows that were deleted while they were in the write buffers. */
    private long undeletedInBuffers() {
        long octets = 0;
        try (var buffers = new ReadOptions().setReadTier(ReadTier.MEMTABLE_TIER)) {
            for (ColumnFamilyHandle family : rocks.families()) {
                try (RocksIterator rows = rocks.db().newIterator(family, buffers)) {
                    for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                        octets += rows.key().length + rows.value().length;
                    }
                }
            }
        }
        return octets;
    }
}
