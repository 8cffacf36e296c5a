package io.culver.storage.embedded;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Changes that are written atomically. */
public final class Batch {
    /** What a change takes in memory besides its key and value. */
    private static final int CHANGE_OCTETS = 64;

    private final List<Change> changes = new ArrayList<>();
    private final List<Row> deleted = new ArrayList<>();
    private long octets;

    /** Where a row is. */
    record Row(ColumnFamily family, ByteBuffer key) {
        static Row of(ColumnFamily family, byte[] key) {
            return new Row(family, ByteBuffer.wrap(key));
        }
    }

    /** Adds changes to a batch. */
    @FunctionalInterface
    public interface Content {
        void addTo(Batch batch);
    }

    @FunctionalInterface
    private interface Change {
        void addTo(WriteBatch batch, Function<ColumnFamily, ColumnFamilyHandle> families)
                throws RocksDBException;
    }

    public static Batch of(Content content) {
        var batch = new Batch();
        content.addTo(batch);
        return batch;
    }

    public void put(ColumnFamily family, byte[] key, byte[] value) {
        octets += key.length + value.length;
        changes.add((batch, families) -> batch.put(families.apply(family), key, value));
    }

    public void delete(ColumnFamily family, byte[] key) {
        octets += key.length;
        deleted.add(Row.of(family, key));
        changes.add((batch, families) -> batch.delete(families.apply(family), key));
    }

    /** Deletes the rows from {@code from} (inclusive) to {@code to} (exclusive). */
    public void deleteRange(ColumnFamily family, byte[] from, byte[] to) {
        // An empty range would take a number that no table records: see Inspection.
        if (!Arrays.equals(from, to)) {
            changes.add((batch, families) -> batch.deleteRange(families.apply(family), from, to));
        }
    }

    /** Its size in memory: an estimate. */
    long octets() {
        return octets + (long) CHANGE_OCTETS * changes.size();
    }

    /** The rows that are deleted one by one. */
    List<Row> deleted() {
        return deleted;
    }

    /** Adds these changes to a batch of RocksDB, in their order. */
    void addTo(WriteBatch batch, Function<ColumnFamily, ColumnFamilyHandle> families)
            throws RocksDBException {
        for (Change change : changes) {
            change.addTo(batch, families);
        }
    }
}
