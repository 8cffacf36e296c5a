package io.culver.storage.embedded;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the room that deleted objects and chunks take on the disk, on a thread of its own.
 * Thread-safe.
 */
final class DiskCleaner {
    private static final Logger log = LoggerFactory.getLogger(DiskCleaner.class);

    private final RocksGuard guard;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("store-clean").factory());
    private final Map<ColumnFamily, DeletedValues> deletedValues =
            new EnumMap<>(ColumnFamily.class);

    DiskCleaner(
            RocksDB rocks,
            Map<ColumnFamily, ColumnFamilyHandle> families,
            Path files,
            RocksGuard guard) {
        this.guard = guard;
        for (ColumnFamily family : List.of(ColumnFamily.OBJECT, ColumnFamily.CHUNK)) {
            ColumnFamilyHandle handle = Objects.requireNonNull(families.get(family));
            deletedValues.put(family, new DeletedValues(rocks, handle, files));
        }
    }

    /** Counts deleted rows, and begins to free their room once there are enough. */
    void deleted(ColumnFamily family, int rows) {
        DeletedValues values = Objects.requireNonNull(deletedValues.get(family));
        try {
            if (guard.read(() -> values.add(rows))) {
                thread.execute(() -> free(values));
            }
        } catch (RejectedExecutionException _) {
            // The store is closing.
        }
    }

    void freeNow(ColumnFamily family) {
        DeletedValues values = Objects.requireNonNull(deletedValues.get(family));
        try {
            CompletableFuture.runAsync(() -> free(values), thread).join();
        } catch (RejectedExecutionException _) {
            // The store is closing.
        }
    }

    private void free(DeletedValues values) {
        guard.ifOpen(() -> {
            try {
                values.free();
            } catch (RocksDBException | UncheckedIOException e) {
                log.atDebug().setCause(e).log("Disk of deleted values not freed yet");
            }
        });
    }

    /** Accepts no more work, and cancels the running work. The database must still be open. */
    void cancel() {
        thread.shutdown();
        deletedValues.values().forEach(DeletedValues::cancel);
    }

    /** Releases native memory. No work may be running. */
    void close() {
        deletedValues.values().forEach(DeletedValues::close);
    }
}
