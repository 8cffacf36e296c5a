package io.culver.storage.embedded;

import io.culver.runtime.Parallel;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the room that deleted rows take on the disk, on a thread of its own: once many were
 * deleted, and after any deletion while the disk is short of room. Thread-safe.
 */
final class DiskCleaner {
    private static final Logger log = LoggerFactory.getLogger(DiskCleaner.class);

    /** Lets more deletions gather, as each pass rewrites all tables. */
    private static final Duration LEAST_PAUSE = Duration.ofSeconds(1);

    /** Pauses after failures double up to this: a compaction that fails has filled the disk. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    /**
     * How often the room is measured during a scrub: a disk writes far less than its reserve in
     * this time.
     */
    private static final Duration SCRUB_WATCH = Duration.ofMillis(20);

    private final Rocks rocks;
    private final DiskRoom room;
    private final RocksGuard guard;
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("store-clean").factory());
    private final Map<ColumnFamily, DeletedValues> deletedValues =
            new EnumMap<>(ColumnFamily.class);
    private final AtomicBoolean isCheckDue = new AtomicBoolean();

    /** Whether deleted rows may take room. Those from before the start are not known. */
    private final AtomicBoolean hasDeleted = new AtomicBoolean(true);

    /** Whether the disk was short of room when a deletion began: it is then freed completely. */
    private final AtomicBoolean wasShort = new AtomicBoolean();

    /** When the next pass may begin: passes take at most half of the time. */
    private volatile long nextPass = System.nanoTime();

    private long pauseAfterFailure = LEAST_PAUSE.toNanos();

    DiskCleaner(Rocks rocks, DiskRoom room, RocksGuard guard) {
        this.rocks = rocks;
        this.room = room;
        this.guard = guard;
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        for (ColumnFamily family : ColumnFamily.values()) {
            deletedValues.put(family, new DeletedValues(rocks, family, room));
        }
    }

    /** Counts deleted rows, and begins to free their room once there are enough. */
    void deleted(ColumnFamily family, int rows) {
        DeletedValues values = valuesOf(family);
        try {
            if (guard.read(() -> values.add(rows))) {
                thread.execute(() -> free(values));
            }
        } catch (RejectedExecutionException _) {
            // The store is closing.
        }
        // Each checkpoint deletes a few objects, which is not worth a pass.
        if (family == ColumnFamily.CHUNK) {
            if (!isCheckDue.get() && !room.hasPlenty(0) && guard.readHere(room::isShort)) {
                wasShort.set(true);
            }
            hasDeleted.set(true);
            checkSoon();
        }
    }

    /** Frees what can be freed, if the disk is short of room. Returns at once. */
    void checkSoon() {
        if (isCheckDue.compareAndSet(false, true)) {
            long delay = Math.max(LEAST_PAUSE.toNanos(), nextPass - System.nanoTime());
            Parallel.later(thread, Duration.ofNanos(delay), () -> guard.ifOpen(this::check));
        }
    }

    private void check() {
        isCheckDue.set(false);
        long begun = System.nanoTime();
        if (nextPass - begun > 0) {
            checkSoon();
            return;
        }
        try {
            if (wasShort.getAndSet(false) || room.isShort()) {
                makeRoom();
            }
        } catch (RocksDBException e) {
            hasDeleted.set(true);
            retryLater(String.valueOf(e.getMessage()));
        }
        long now = System.nanoTime();
        nextPass = Math.max(nextPass - now, now - begun) + now;
    }

    private void makeRoom() throws RocksDBException {
        if (!room.allowsFlush()) {
            retryLater("no space for the latest mail, which is only in the write-ahead log");
        } else if (hasDeleted.getAndSet(false)) {
            valuesOf(ColumnFamily.CHUNK).free(); // first, as it makes room for the others
            for (ColumnFamily family : ColumnFamily.values()) {
                if (family != ColumnFamily.CHUNK) {
                    valuesOf(family).free();
                }
            }
            pauseAfterFailure = LEAST_PAUSE.toNanos();
        } else if (room.unflushed() > DeletedValues.OCTETS_MIN) {
            // Until a flush, mail counts twice: in the log and in the write buffers.
            try (var flush = new FlushOptions().setWaitForFlush(true)) {
                rocks.db().flush(flush, rocks.families());
            }
        }
    }

    private void retryLater(String reason) {
        if (!thread.isShutdown()) {
            log.atWarn()
                    .addKeyValue("reason", reason)
                    .log("Room of deleted mail not freed; it is tried again");
            pauseAfterFailure = Math.min(2 * pauseAfterFailure, LONGEST_PAUSE.toNanos());
            nextPass = System.nanoTime() + pauseAfterFailure;
            wasShort.set(true);
            checkSoon();
        }
    }

    void freeNow(ColumnFamily family) {
        try {
            CompletableFuture.runAsync(() -> free(valuesOf(family)), thread).join();
        } catch (RejectedExecutionException _) {
            // The store is closing.
        }
    }

    /**
     * Runs a scrub and waits for it. Cancels it if the disk gets short of room, or the store closes
     * or has to be opened again.
     */
    void run(Scrub scrub, BooleanSupplier isStopped) {
        var ended = CompletableFuture.runAsync(() -> runWhileOpen(scrub), thread);
        try {
            while (!ended.isDone()) {
                if (thread.isShutdown() || scrub.lacksRoom() || isStopped.getAsBoolean()) {
                    scrub.cancel();
                }
                LockSupport.parkNanos(SCRUB_WATCH.toNanos());
            }
            ended.join();
        } catch (CompletionException e) {
            hasDeleted.set(true); // values that were rewritten take their room twice
            checkSoon();
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    private void runWhileOpen(Scrub scrub) {
        if (!guard.ifOpen(scrub::run)) {
            throw WriteQueue.closed();
        }
    }

    private DeletedValues valuesOf(ColumnFamily family) {
        return Objects.requireNonNull(deletedValues.get(family));
    }

    private void free(DeletedValues values) {
        guard.ifOpen(() -> {
            try {
                if (room.allowsFlush()) {
                    values.free();
                }
            } catch (RocksDBException e) {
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
