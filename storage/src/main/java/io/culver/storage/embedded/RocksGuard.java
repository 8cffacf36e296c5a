package io.culver.storage.embedded;

import io.culver.model.MailException;
import io.culver.runtime.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs calls into RocksDB only while the database is open, and reports their failures. A call into
 * a closed database would crash the process. Thread-safe.
 */
final class RocksGuard {
    @FunctionalInterface
    interface Call<T> {
        T run() throws RocksDBException;
    }

    @FunctionalInterface
    interface Upkeep {
        void run() throws IOException, RocksDBException;
    }

    /** How long {@link #alone} waits for running calls. New calls wait meanwhile. */
    private static final Duration ALONE_PATIENCE = Duration.ofMillis(500);

    /**
     * Threads for reads from the disk: a virtual thread would block its carrier meanwhile, and a
     * few of them the whole process. The pool prefers the thread that worked last.
     */
    private static final int THREADS = 32;

    private static final Logger log = LoggerFactory.getLogger(RocksGuard.class);

    private final DamagedFiles damaged;
    private final ExecutorService readers =
            new ForkJoinPool(THREADS, RocksGuard::newReader, null, true);

    /** Each call holds the read lock, so that RocksDB is not closed while it is in use. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    private final AtomicBoolean isFailing = new AtomicBoolean();

    /** The carriers that may wait for the disk: the other half keeps all other sessions going. */
    private final Semaphore carriers =
            new Semaphore(Runtime.getRuntime().availableProcessors() / 2);

    private boolean isClosed;

    RocksGuard(DamagedFiles damaged) {
        this.damaged = damaged;
    }

    private static ForkJoinWorkerThread newReader(ForkJoinPool pool) {
        var thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
        thread.setName("store-read-" + thread.getPoolIndex());
        return thread;
    }

    /**
     * Runs a call that may wait for the disk, on a thread of the pool. Fails as {@link #readHere}.
     */
    <T> T read(Call<T> call) {
        try {
            return CompletableFuture.supplyAsync(() -> readHere(call), readers).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        } catch (RejectedExecutionException _) {
            throw WriteQueue.closed();
        }
    }

    /**
     * As {@link #read}, for one value. The system has most in its cache, and then changing threads
     * would take longer than reading.
     */
    <T> T readBriefly(Call<T> call) {
        if (!carriers.tryAcquire()) {
            return read(call);
        }
        try {
            return readHere(call);
        } finally {
            carriers.release();
        }
    }

    /**
     * Runs a call on the caller's thread.
     *
     * @throws MailException if the call fails, or the database is closed
     */
    <T> T readHere(Call<T> call) {
        use.readLock().lock();
        try {
            if (isClosed) {
                throw WriteQueue.closed();
            }
            return call.run();
        } catch (RocksDBException e) {
            throw refused(e, RocksFailures::ofRead);
        } finally {
            use.readLock().unlock();
        }
    }

    /**
     * Runs an action on the caller's thread, unless the database is closed. Returns whether it ran.
     */
    boolean ifOpen(Runnable action) {
        use.readLock().lock();
        try {
            if (isClosed) {
                return false;
            }
            action.run();
            return true;
        } finally {
            use.readLock().unlock();
        }
    }

    /**
     * Runs an action while no call does, unless a long one is running or the database is closed.
     * Returns whether it ran.
     */
    boolean alone(Upkeep action) throws IOException, RocksDBException {
        if (!Waits.withinOrFail(ALONE_PATIENCE, use.writeLock()::tryLock)) {
            return false;
        }
        try {
            if (!isClosed) {
                action.run();
            }
            return !isClosed;
        } finally {
            use.writeLock().unlock();
        }
    }

    /** Reports a failure to the operator, and returns the exception for the caller. */
    MailException refused(RocksDBException failure, Function<Status, MailException> refusal) {
        if (RocksFailures.isDamage(failure.getStatus())) {
            damaged.found(String.valueOf(failure.getMessage()));
        } else if (isFailing.compareAndSet(false, true)) {
            log.atError()
                    .setCause(failure)
                    .log("Store fails; further failures are logged once it has worked again");
        }
        return refusal.apply(failure.getStatus());
    }

    /** Notes that the store works, so that its next failure is logged. */
    void writeSucceeded() {
        isFailing.set(false);
    }

    /**
     * Waits for running calls, refuses later ones, and runs {@code release}. Does nothing the
     * second time.
     */
    void close(Runnable release) {
        use.writeLock().lock();
        try {
            if (isClosed) {
                return;
            }
            isClosed = true;
            release.run();
        } finally {
            use.writeLock().unlock();
        }
        readers.shutdown();
    }
}
