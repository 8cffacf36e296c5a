package io.culver.storage.embedded;

import java.util.ArrayList;
import java.util.List;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches to RocksDB, and keeps those since the last sync: a sync that fails may lose them,
 * although later entries refer to them. For one thread at a time.
 */
final class RocksWriter implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RocksWriter.class);

    /** The key of a row that no table has. */
    private static final byte[] NO_ROW = {0};

    /** A change without effect, in the smallest family. */
    static final Batch.Content NO_CHANGE = batch -> batch.delete(ColumnFamily.INDEX, NO_ROW);

    /** Bounds the memory of the kept batches: a write that reaches it is synced. */
    private static final long UNSYNCED_OCTETS_MAX = 8 << 20;

    private final Rocks rocks;
    private final LastSync lastSync;
    private final boolean areTablesGapless;
    private final WriteOptions withSync = new WriteOptions().setSync(true);
    private final WriteOptions withoutSync = new WriteOptions().setSync(false);
    private final List<Batch> unsynced = new ArrayList<>();
    private long unsyncedOctets;
    private long written;

    RocksWriter(Rocks rocks, LastSync lastSync) {
        this.rocks = rocks;
        this.lastSync = lastSync;
        long latest = rocks.db().getLatestSequenceNumber();
        areTablesGapless = latest == lastSync.number() || (!rocks.sizes().keepsLog() && closeGap());
        written = rocks.db().getLatestSequenceNumber();
    }

    /**
     * Makes the tables know the latest number. Earlier versions deleted empty ranges, whose numbers
     * reach no table; an {@link Inspection} would take them for lost changes.
     */
    private boolean closeGap() {
        try {
            rocks.db().delete(NO_ROW);
            flush();
            return true;
        } catch (RocksDBException e) {
            log.atDebug().setCause(e).log("Syncs are not noted until the next start");
            return false;
        }
    }

    void flush() throws RocksDBException {
        try (var flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            rocks.db().flush(flush, rocks.families());
        }
    }

    /** Writes the batches atomically. */
    void write(List<Batch> batches, boolean needsSync) throws RocksDBException {
        long octets = unsyncedOctets;
        try (var changes = new WriteBatch()) {
            for (Batch batch : batches) {
                batch.addTo(changes, rocks::family);
                octets += batch.octets();
            }
            boolean isSynced = needsSync || octets >= UNSYNCED_OCTETS_MAX;
            rocks.db().write(isSynced ? withSync : withoutSync, changes);
            written = rocks.db().getLatestSequenceNumber();
            if (isSynced) {
                noteSync();
            } else {
                unsynced.addAll(batches);
                unsyncedOctets = octets;
            }
        }
    }

    private void noteSync() {
        unsynced.clear();
        unsyncedOctets = 0;
        if (areTablesGapless) {
            lastSync.advance(written);
        }
    }

    /**
     * Writes and syncs all batches since the last sync once more. It does no harm if the database
     * still has the first ones, or all.
     */
    void repeatUnsynced() throws RocksDBException {
        List<Batch> again = new ArrayList<>(unsynced);
        again.add(Batch.of(NO_CHANGE));
        write(again, true);
    }

    /** RocksDB's number of the last change whose write has succeeded. */
    long written() {
        return written;
    }

    /** RocksDB's number of a change that the files must have. */
    long synced() {
        return lastSync.number();
    }

    @Override
    public void close() {
        withSync.close();
        withoutSync.close();
        lastSync.close();
    }
}
