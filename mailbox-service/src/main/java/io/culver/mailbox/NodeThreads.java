package io.culver.mailbox;

import io.culver.proto.log.LogFacts;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** The threads of a mailbox node. */
public final class NodeThreads implements AutoCloseable {
    private final ExecutorService calls;
    private final UnaryOperator<Duration> realTime;
    private final ExecutorService notices =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

    private final CountDownLatch closing = new CountDownLatch(1);

    public NodeThreads() {
        this(LogFacts.threads(), UnaryOperator.identity());
    }

    /**
     * For a simulation.
     *
     * @param realTime how long a pause really takes
     */
    public NodeThreads(ThreadFactory threads, UnaryOperator<Duration> realTime) {
        this.calls = Executors.newThreadPerTaskExecutor(threads);
        this.realTime = realTime;
    }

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
            if (closing.await(realTime.apply(time).toNanos(), TimeUnit.NANOSECONDS)) {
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
