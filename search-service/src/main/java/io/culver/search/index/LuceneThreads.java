package io.culver.search.index;

import io.culver.model.UncheckedIo;
import io.culver.proto.log.LogFacts;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Platform threads for searching and indexing with Lucene. This work is CPU-bound and reads
 * memory-mapped files, which would block the carriers of virtual threads.
 */
public final class LuceneThreads implements Executor, AutoCloseable {
    private final ThreadPoolExecutor threads;

    public LuceneThreads(int count) {
        this.threads =
                new ThreadPoolExecutor(
                        count,
                        count,
                        0,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(SearchLimits.WAITING_TASKS),
                        Thread.ofPlatform().name("lucene-", 0).factory());
    }

    /**
     * Runs the work on the next free thread.
     *
     * @return the work's result; fails with UNAVAILABLE if too much work is waiting
     */
    public <T> CompletableFuture<T> submit(Work<T> work) {
        try {
            return CompletableFuture.supplyAsync(() -> UncheckedIo.get(work::call), this);
        } catch (RejectedExecutionException _) {
            return CompletableFuture.failedFuture(SearchLimits.Exceeded.WAITING_TASKS.refusal());
        }
    }

    /**
     * Runs the work on the next free thread.
     *
     * @throws RejectedExecutionException if too much work is waiting
     */
    @Override
    public void execute(Runnable work) {
        threads.execute(LogFacts.current().during(work));
    }

    /** The number of waiting tasks. */
    public int waiting() {
        return threads.getQueue().size();
    }

    /** Drops waiting work and interrupts the rest, which must not use files: that closes them. */
    public void interrupt() {
        threads.shutdownNow();
    }

    /** Waits until all work is finished. */
    @Override
    public void close() {
        threads.close();
    }

    /** A task that may fail with an I/O error. */
    public interface Work<T> {
        T call() throws IOException;
    }
}
