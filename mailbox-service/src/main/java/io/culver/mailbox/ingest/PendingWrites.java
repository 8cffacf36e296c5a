package io.culver.mailbox.ingest;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs writes to the store concurrently, a few at a time, while more octets arrive. After a
 * failure, {@link #begin} and {@link #throwFailure} throw it.
 */
public final class PendingWrites {
    private final Executor threads;
    private final Semaphore room = new Semaphore(MailboxLimits.PENDING_WRITES);

    /** Null while nothing has failed. */
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

    public PendingWrites(Executor threads) {
        this.threads = threads;
    }

    /**
     * Starts a write as soon as fewer than the maximum are running. If an earlier write failed,
     * throws the first failure instead.
     */
    public void begin(Runnable write) {
        throwFailure();
        room.acquireUninterruptibly();
        try {
            Parallel.start(threads, () -> runInTurn(write));
        } catch (RejectedExecutionException _) {
            room.release();
            throw new MailException(MailError.UNAVAILABLE, "Shutting down");
        }
    }

    /**
     * Runs a write in this thread, beside those that were started. Throws its failure, or that of
     * an earlier one.
     */
    public void run(Runnable write) {
        throwFailure();
        write.run();
    }

    private void runInTurn(Runnable write) {
        try {
            write.run();
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        } finally {
            room.release();
        }
    }

    /** Waits until all writes have ended, whether or not they failed. */
    public void await() {
        room.acquireUninterruptibly(MailboxLimits.PENDING_WRITES);
        room.release(MailboxLimits.PENDING_WRITES);
    }

    /** Throws the first failure, if there is one. */
    public void throwFailure() {
        RuntimeException failed = failure.get();
        if (failed != null) {
            throw failed;
        }
    }
}
