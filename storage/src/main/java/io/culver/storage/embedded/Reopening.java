package io.culver.storage.embedded;

import io.culver.file.FailedWrites;
import io.culver.file.PrivateFiles;
import io.culver.runtime.Parallel;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses all writes after one has failed, and opens the database again once the disk works:
 * RocksDB accepts no write until then. Thread-safe.
 *
 * <p>Opening it again changes no row. The failed write is cut from the log, and those since the
 * last sync are repeated. So whatever the process has in memory stays true.
 */
final class Reopening implements WriteQueue.Writer, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Reopening.class);

    private static final Duration LEAST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);

    /** Reads wait during an attempt, so the pause after it is this many times as long. */
    private static final int PAUSE_FACTOR = 4;

    /** Enough for the files that opening writes besides tables, and for some deletions. */
    private static final int PROBE_OCTETS = 1 << 20;

    /**
     * Why writes are refused.
     *
     * @param status of the write that has failed
     * @param reason of the latest failure, which may be that of an attempt
     */
    private record Stop(Status status, String reason) {}

    private final Rocks rocks;
    private final RocksGuard guard;
    private final RocksWriter writer;
    private final Path files;
    private final FailedWrites failures = new FailedWrites();
    private final AtomicLong backgroundErrors = new AtomicLong();
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("store-reopen").factory());

    /** While it is null, the writer belongs to the thread of the queue; otherwise, to this one. */
    private volatile @Nullable Stop stop;

    private volatile long nextAttempt = System.nanoTime();

    Reopening(Rocks rocks, RocksGuard guard, RocksWriter writer, Path files) {
        this.rocks = rocks;
        this.guard = guard;
        this.writer = writer;
        this.files = files;
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public void write(List<Batch> batches, boolean isSynced) throws RocksDBException {
        Stop present = stop;
        if (present != null) {
            throw RocksFailures.ofWrite(present.status);
        }
        try {
            writer.write(batches, isSynced);
        } catch (RocksDBException e) {
            failures.note();
            stop = new Stop(e.getStatus(), String.valueOf(e.getMessage()));
            schedule();
            throw e;
        }
    }

    /** The error for which writes are refused, if they are. */
    Optional<String> stoppedBy() {
        return Optional.ofNullable(stop).map(Stop::reason);
    }

    /**
     * Includes those of flushes and compactions. After a compaction without room, RocksDB still
     * accepts writes, and tries again by itself.
     */
    FailedWrites failures() {
        if (stop == null) {
            long errors =
                    guard.readHere(() -> rocks.db().getLongProperty("rocksdb.background-errors"));
            if (errors > backgroundErrors.getAndSet(errors)) {
                failures.note();
            }
        }
        return failures;
    }

    private void schedule() {
        Parallel.later(thread, Duration.ofNanos(nextAttempt - System.nanoTime()), this::run);
    }

    private void run() {
        long begun = System.nanoTime();
        boolean isReopened = false;
        try {
            isReopened = attempt();
        } catch (IOException | RocksDBException | RuntimeException e) {
            failed(e);
        } finally {
            long now = System.nanoTime();
            long pause = PAUSE_FACTOR * (now - begun);
            nextAttempt = now + Math.clamp(pause, LEAST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
            if (isReopened) {
                log.atInfo().log("Store is opened again, and accepts changes");
                backgroundErrors.set(0);
                stop = null;
            } else {
                schedule();
            }
        }
    }

    /** False if a long call, such as that of a backup, still uses the database. */
    private boolean attempt() throws IOException, RocksDBException {
        if (rocks.isOpen()) {
            rocks.db().cancelAllBackgroundWork(true); // reads continue
            probe();
            var _ = inspect(); // if the files lack changes, only the open database has them
        }
        return guard.alone(this::reopen);
    }

    private void probe() throws IOException {
        try (FileChannel file = PrivateFiles.openUnnamed(files)) {
            ByteBuffer octets = ByteBuffer.allocate(PROBE_OCTETS);
            while (octets.hasRemaining()) {
                file.write(octets);
            }
            file.force(false);
        }
    }

    /** Returns RocksDB's number of the last change that the files have. */
    private long inspect() throws IOException {
        long kept = Inspection.of(files, writer.synced()).kept();
        if (kept < writer.synced()) {
            throw new UnusableStoreException("the write-ahead log has lost synced changes");
        }
        return kept;
    }

    private void reopen() throws IOException, RocksDBException {
        try {
            rocks.close();
            cutLog();
            rocks.open(writer.synced());
            writer.repeatUnsynced();
        } catch (IOException | RocksDBException | RuntimeException e) {
            openForReading(e);
            throw e;
        }
    }

    private void cutLog() throws IOException {
        WriteAheadLog.cutAfter(files, Math.min(inspect(), writer.written()));
    }

    /** With the failed write still in the log, readers would see a change that is undone later. */
    private void openForReading(Exception failure) {
        if (rocks.isOpen()) {
            return;
        }
        try {
            if (WriteAheadLog.readAll(files).stream()
                    .allMatch(it -> it.last() <= writer.written())) {
                rocks.openForReading();
            }
        } catch (IOException | RocksDBException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    private void failed(Exception failure) {
        failures.note();
        Stop before = stop;
        String reason = String.valueOf(failure.getMessage());
        if (before == null) {
            return;
        }
        stop = new Stop(before.status, reason);
        // The names of the files differ each time.
        if (!RocksFailures.error(reason).equals(RocksFailures.error(before.reason))) {
            log.atWarn().setCause(failure).log("Store not opened again; it is tried again");
        }
    }

    /** Waits for a running attempt, and begins no other. */
    @Override
    public void close() {
        thread.close();
    }
}
