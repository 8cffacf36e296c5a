package io.culver.storage.embedded;

import io.culver.storage.embedded.Database.RowReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Holder;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Reads the rows of a {@link Database}. A row that is in memory is read on the caller's thread;
 * other rows and scans are read on the threads for the disk. Thread-safe.
 */
final class RowReads {
    private final RocksDB rocks;
    private final Map<ColumnFamily, ColumnFamilyHandle> families;
    private final WriteQueue writes;
    private final RocksGuard guard;

    RowReads(
            RocksDB rocks,
            Map<ColumnFamily, ColumnFamilyHandle> families,
            WriteQueue writes,
            RocksGuard guard) {
        this.rocks = rocks;
        this.families = families;
        this.writes = writes;
        this.guard = guard;
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key) {
        Cached cached = cached(family, key);
        return cached.mayBeOnDisk
                ? guard.read(() -> Optional.ofNullable(rocks.get(families.get(family), key)))
                : cached.value;
    }

    List<Optional<byte[]>> getReadable(ColumnFamily family, List<byte[]> keys) {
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
            stored = guard.read(() -> rocks.multiGetAsList(handles, others)).iterator();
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
        return guard.readHere(() -> {
            var holder = new Holder<byte[]>();
            boolean mayExist = rocks.keyMayExist(families.get(family), key, holder);
            // An empty value can also mean that the index of a table is on the disk.
            Optional<byte[]> value =
                    Optional.ofNullable(holder.getValue()).filter(it -> it.length > 0);
            return new Cached(value, mayExist && value.isEmpty());
        });
    }

    /**
     * Ends after {@code limit} rows, or with the row with which the values reach {@code octetsMax}.
     */
    <T> List<T> scan(
            ColumnFamily family,
            byte[] from,
            byte[] to,
            int limit,
            long octetsMax,
            RowReader<T> reader) {
        return guard.read(() -> rows(family, from, to, limit, octetsMax, reader));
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
}
