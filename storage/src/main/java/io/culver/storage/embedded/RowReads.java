package io.culver.storage.embedded;

import io.culver.storage.embedded.Database.RowReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Reads the rows of a {@link Database}. A row that is in memory is read on the caller's thread;
 * other rows and long scans are read on the threads for the disk. Thread-safe.
 */
final class RowReads {
    /** RocksDB has no code for this. */
    private static final String NEEDS_BLOB_FILE = "Cannot read blob";

    private final Rocks rocks;
    private final WriteQueue writes;
    private final RocksGuard guard;
    private final ReadOptions memoryOnly = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER);

    /** What it reads unchecked must not enter the cache, which all others trust. */
    private final ReadOptions unchecked =
            new ReadOptions().setVerifyChecksums(false).setFillCache(false);

    RowReads(Rocks rocks, WriteQueue writes, RocksGuard guard) {
        this.rocks = rocks;
        this.writes = writes;
        this.guard = guard;
    }

    Optional<byte[]> get(ColumnFamily family, byte[] key) {
        Cached cached = cached(family, key);
        return cached.mayBeOnDisk
                ? guard.read(() -> Optional.ofNullable(rocks.db().get(rocks.family(family), key)))
                : cached.value;
    }

    /** See {@link Database#getUnchecked}. */
    Optional<byte[]> getUnchecked(ColumnFamily family, byte[] key) {
        Cached cached = cached(family, key);
        if (!cached.isInBlobFile) {
            return cached.value;
        }
        return guard.readBriefly(() -> {
            try {
                return Optional.ofNullable(rocks.db().get(rocks.family(family), unchecked, key));
            } catch (RocksDBException _) {
                return Optional.empty(); // the checked read reports it
            }
        });
    }

    List<Optional<byte[]>> getReadable(ColumnFamily family, List<byte[]> keys) {
        List<Cached> cached = new ArrayList<>(keys.size());
        List<byte[]> others = new ArrayList<>();
        for (byte[] key : keys) {
            // A miss costs an exception, so the rows after the first one are read with it.
            Cached value = others.isEmpty() ? cached(family, key) : carried(family, key);
            cached.add(value);
            if (value.mayBeOnDisk) {
                others.add(key);
            }
        }
        Iterator<byte[]> stored = Collections.emptyIterator();
        if (!others.isEmpty()) {
            stored = guard.read(() -> readAll(family, others)).iterator();
        }
        List<Optional<byte[]>> values = new ArrayList<>(keys.size());
        for (Cached it : cached) {
            values.add(it.mayBeOnDisk ? Optional.ofNullable(stored.next()) : it.value);
        }
        return values;
    }

    /** Only within the guard: outside it, the handle of a family may be closed at any time. */
    private List<byte[]> readAll(ColumnFamily family, List<byte[]> keys) throws RocksDBException {
        var handles = Collections.nCopies(keys.size(), rocks.family(family));
        return rocks.db().multiGetAsList(handles, keys);
    }

    /**
     * What memory has of a row.
     *
     * @param value empty if there is none, or it may be on the disk
     * @param isInBlobFile whether memory has all blocks that lead to the value. RocksDB would trust
     *     the lengths in a damaged one.
     */
    private record Cached(Optional<byte[]> value, boolean mayBeOnDisk, boolean isInBlobFile) {}

    /** Reads memory only, so that this thread need not wait for the disk. */
    private Cached cached(ColumnFamily family, byte[] key) {
        Cached carried = carried(family, key);
        if (!carried.mayBeOnDisk) {
            return carried;
        }
        return guard.readHere(() -> {
            try {
                byte[] value = rocks.db().get(rocks.family(family), memoryOnly, key);
                // An empty value can also mean that the index of a table is on the disk.
                return value != null && value.length == 0
                        ? carried
                        : new Cached(Optional.ofNullable(value), false, false);
            } catch (RocksDBException e) {
                return new Cached(
                        Optional.empty(),
                        true,
                        String.valueOf(e.getMessage()).startsWith(NEEDS_BLOB_FILE));
            }
        });
    }

    private Cached carried(ColumnFamily family, byte[] key) {
        Optional<byte[]> value = writes.carried(family, key);
        return new Cached(value, value.isEmpty(), false);
    }

    /**
     * Empty if the read needs the disk. That includes failures, which the read from the disk
     * reports.
     */
    private <T> Optional<T> inMemory(RocksGuard.Call<T> read) {
        return guard.readHere(() -> {
            try {
                return Optional.of(read.run());
            } catch (RocksDBException _) {
                return Optional.empty();
            }
        });
    }

    /** All rows of a short range, on the caller's thread if they are in memory. */
    <T> List<T> scanFew(ColumnFamily family, byte[] from, byte[] to, RowReader<T> reader) {
        var range = new Range(family, from, to, Integer.MAX_VALUE, Long.MAX_VALUE);
        return inMemory(() -> rows(range, ReadTier.BLOCK_CACHE_TIER, reader))
                .orElseGet(() -> guard.read(() -> rows(range, ReadTier.READ_ALL_TIER, reader)));
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Range(ColumnFamily family, byte[] from, byte[] to, int limit, long octetsMax) {}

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
        var range = new Range(family, from, to, limit, octetsMax);
        return guard.read(() -> rows(range, ReadTier.READ_ALL_TIER, reader));
    }

    private <T> List<T> rows(Range range, ReadTier tier, RowReader<T> reader)
            throws RocksDBException {
        try (var end = new Slice(range.to);
                var options =
                        new ReadOptions()
                                .setIterateUpperBound(end)
                                .setReadTier(tier)
                                // Closing an iterator may delete files.
                                .setBackgroundPurgeOnIteratorCleanup(
                                        tier == ReadTier.BLOCK_CACHE_TIER);
                RocksIterator at = rocks.db().newIterator(rocks.family(range.family), options)) {
            List<T> rows = new ArrayList<>();
            long octets = 0;
            at.seek(range.from);
            while (at.isValid() && rows.size() < range.limit && octets < range.octetsMax) {
                byte[] value = at.value();
                rows.add(reader.read(at.key(), value));
                octets += value.length;
                at.next();
            }
            at.status();
            return rows;
        }
    }

    /** Must not be called before the guard is closed. */
    void close() {
        memoryOnly.close();
        unchecked.close();
    }
}
