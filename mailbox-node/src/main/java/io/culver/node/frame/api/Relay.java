package io.culver.node.frame.api;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.runtime.Waits;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs work that waits for other processes on a thread of its own, so that it can be interrupted
 * when its caller is gone or its task is cancelled. Not for work that commits to the store itself.
 */
public final class Relay {
    /** If there is no news for this long, the latest is reported again. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private static final int WAITING_REPORTS = 16;

    private Relay() {}

    /**
     * Returns the result of the work. If {@code progress} throws, ends the work and rethrows.
     *
     * @param first the progress before the work reports any
     * @param work gets a consumer for its progress, which any thread may call
     */
    @CanIgnoreReturnValue
    public static <R> R run(R first, Consumer<R> progress, Function<Consumer<R>, R> work) {
        BlockingQueue<Optional<R>> reports = new ArrayBlockingQueue<>(WAITING_REPORTS);
        var isAbandoned = new AtomicBoolean();
        var result =
                new FutureTask<>(
                        () -> work.apply(it -> offer(reports, Optional.of(it), isAbandoned)));
        ExecutorService worker =
                Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("relay").factory());
        Parallel.start(
                worker,
                () -> {
                    result.run();
                    offer(reports, Optional.empty(), isAbandoned);
                });
        try {
            try {
                forward(first, reports, progress);
            } finally {
                isAbandoned.set(true);
                worker.shutdownNow();
                var _ = worker.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            }
            return Parallel.await(result);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new MailException(MailError.OUTCOME_UNKNOWN, "interrupted");
        }
    }

    /** An empty report is the end. */
    private static <R> void forward(
            R first, BlockingQueue<Optional<R>> reports, Consumer<R> progress)
            throws InterruptedException {
        for (Optional<R> latest = Optional.of(first); latest.isPresent(); ) {
            progress.accept(latest.get());
            latest =
                    Objects.requireNonNullElse(
                            reports.poll(QUIET.toMillis(), TimeUnit.MILLISECONDS), latest);
        }
    }

    private static <T> void offer(BlockingQueue<T> reports, T report, AtomicBoolean isAbandoned) {
        while (!isAbandoned.get() && !Thread.currentThread().isInterrupted()) {
            if (Waits.within(QUIET, (time, unit) -> reports.offer(report, time, unit))) {
                return;
            }
        }
    }
}
