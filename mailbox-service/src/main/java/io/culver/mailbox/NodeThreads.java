package io.culver.mailbox;

import io.culver.proto.log.LogFacts;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The threads of a mailbox node, and its timer. */
final class NodeThreads implements AutoCloseable {
    private final ExecutorService calls = Executors.newThreadPerTaskExecutor(LogFacts.threads());
    private final ExecutorService notices =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("watch-timer").factory());
    private final CountDownLatch closing = new CountDownLatch(1);

    /** A virtual thread for each task. */
    ExecutorService calls() {
        return calls;
    }

    /** The thread that tells the search service of new mail. */
    ExecutorService notices() {
        return notices;
    }

    /** Runs a task that does not block at this rate. */
    void every(Duration period, Runnable task) {
        var _ =
                timer.scheduleAtFixedRate(
                        task, period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Waits. Throws {@link CancellationException} if the node stops or the thread is interrupted
     * meanwhile.
     */
    void pause(Duration time) {
        try {
            if (closing.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new CancellationException("The node is stopping");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("Interrupted");
        }
    }

    /** Ends the timer and all pauses. Calls go on. */
    void stopBackgroundWork() {
        closing.countDown();
        timer.shutdownNow();
    }

    @Override
    public void close() {
        notices.shutdownNow();
        calls.shutdown();
    }
}
