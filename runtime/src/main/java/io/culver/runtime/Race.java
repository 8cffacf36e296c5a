package io.culver.runtime;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Requests for the same thing to several sources, each on a thread of its own. Closing interrupts
 * those that still run. For use by one thread.
 *
 * @param <T> the result of a request
 */
public final class Race<T> implements AutoCloseable {
    private final Executor threads;
    private final List<Request> begun = new ArrayList<>();
    private final BlockingQueue<Future<T>> ended = new LinkedBlockingQueue<>();

    public Race(Executor threads) {
        this.threads = threads;
    }

    private final class Request extends FutureTask<T> {
        Request(Callable<T> work) {
            super(work);
        }

        @Override
        protected void done() {
            ended.add(this);
        }
    }

    /** Begins a request. {@link #next} will return the same object. */
    @CanIgnoreReturnValue
    public Future<T> begin(Callable<T> work) {
        var request = new Request(work);
        begun.add(request);
        Parallel.start(threads, request);
        return request;
    }

    /** The next request that ends, with a result or a failure; empty if none does in this time. */
    public Optional<Future<T>> next(Duration most) {
        try {
            return Optional.ofNullable(ended.poll(most.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException _) {
            throw MailException.interrupted();
        }
    }

    @Override
    public void close() {
        begun.forEach(it -> it.cancel(true));
    }
}
