package io.culver.mailbox;

import io.culver.proto.log.LogFacts;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The threads of a mailbox node. */
public final class NodeThreads implements AutoCloseable {
    private final ExecutorService calls = Executors.newThreadPerTaskExecutor(LogFacts.threads());
    private final ExecutorService notices =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

    private final CountDownLatch closing = new CountDownLatch(1);

    /** A virtual thread for each task. */
    public ExecutorService calls() {
        return calls;
    }

    /** The thread that tells the search service of new mail. */
    ExecutorService notices() {
        return notices;
    }

    /**
     * Waits. Throws {@link CancellationException} if the node stops or the thread is interrupted
     * meanwhile.
     */
    public void pause(Duration time) {
        try {
            if (closing.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new CancellationException("The node is stopping");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("Interrupted");
        }
    }

    /** Ends all pauses, and so all rounds. Calls go on. */
    public void stopBackgroundWork() {
        closing.countDown();
    }

    @Override
    public void close() {
        notices.shutdownNow();
        calls.shutdown();
    }
}
