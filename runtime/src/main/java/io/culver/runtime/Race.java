package io.culver.runtime;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/**
 * A hedged request: it asks several sources for the same thing, each on a thread of its own. The
 * first result wins, and closing interrupts the requests that still run. For use by one thread.
 *
 * @param <T> the result; a source that does not have it returns an empty value
 */
public final class Race<T> implements AutoCloseable {
    private final Executor threads;
    private final List<Future<Optional<T>>> requests = new ArrayList<>();

    /** Gets a permit whenever a request ends. */
    private final Semaphore endings = new Semaphore(0);

    public Race(Executor threads) {
        this.threads = threads;
    }

    /** Begins a request, which must stop soon after its thread is interrupted. */
    @CanIgnoreReturnValue
    public Future<?> begin(Callable<Optional<T>> work) {
        var request =
                new FutureTask<>(work) {
                    @Override
                    protected void done() {
                        endings.release();
                    }
                };
        requests.add(request);
        Parallel.start(threads, request);
        return request;
    }

    /** Waits until a request has a result or all have ended. False if this time passes first. */
    public boolean endsWithin(Duration most) {
        long end = System.nanoTime() + most.toNanos();
        while (!requests.stream().allMatch(Future::isDone) && winner().isEmpty()) {
            Duration left = Duration.ofNanos(end - System.nanoTime());
            if (!Waits.withinOrFail(left, endings::tryAcquire)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Waits for the first result. If all requests end without one, throws the failure of the
     * earliest that has failed, or is empty if none has.
     */
    public Optional<T> result() {
        var _ = endsWithin(Duration.ofNanos(Long.MAX_VALUE));
        Optional<T> won = winner();
        if (won.isEmpty()) {
            requests.forEach(Parallel::await);
        }
        return won;
    }

    private Optional<T> winner() {
        return requests.stream()
                .filter(it -> it.state() == Future.State.SUCCESS)
                .flatMap(it -> it.resultNow().stream())
                .findFirst();
    }

    @Override
    public void close() {
        requests.forEach(it -> it.cancel(true));
    }
}
