package io.culver.search.index;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.search.limits.SearchLimits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.lucene.index.QueryTimeout;

/** Stops work whose caller no longer waits. Thread-safe. */
public final class Cancellation implements QueryTimeout {
    private final CompletableFuture<Void> cancelled = new CompletableFuture<>();

    /** Stops the work: the caller left, or its deadline passed. */
    public void cancel() {
        cancelled.complete(null);
    }

    @Override
    public boolean shouldExit() {
        return cancelled.isDone();
    }

    /**
     * Waits for work of other threads, and rethrows its exception.
     *
     * @throws CancelledException if cancelled first
     */
    @CanIgnoreReturnValue
    public <T> T await(CompletableFuture<T> work) {
        try {
            CompletableFuture.anyOf(work, cancelled).join();
            if (work.isDone()) {
                return work.join();
            }
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
        throw new CancelledException();
    }

    /** As {@link #await}, and runs {@code progress} regularly until the work has ended. */
    public void await(CompletableFuture<?> work, Runnable progress) {
        long millis = SearchLimits.PROGRESS_INTERVAL.toMillis();
        while (!work.isDone() && !shouldExit()) {
            progress.run();
            await(
                    work.handle((_, _) -> true)
                            .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS));
        }
        await(work);
    }
}
