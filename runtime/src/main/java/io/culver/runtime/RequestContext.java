package io.culver.runtime;

import io.culver.model.Computing;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a thread knows of the request that it works for. {@link Parallel} carries it to the threads
 * that help with the request.
 *
 * @param effort is absent for work that the scheduler does not know
 */
public record RequestContext(WritePermit permit, Optional<Scheduled> effort) implements Computing {
    private static final RequestContext NONE =
            new RequestContext(WritePermit.NONE, Optional.empty());

    /** The scheduler's record of what one thread does for a request. */
    public interface Scheduled extends Computing {
        /** Returns a record of the same request for one further thread. */
        Scheduled fork();

        /** Does the work of the thread, with this record in its context. */
        <T> T get(Supplier<T> work);
    }

    public static RequestContext current() {
        return (RequestContext) CURRENT.orElse(NONE);
    }

    /** The work, for another thread, as a part of this thread's request. */
    public static Runnable carried(Runnable work) {
        RequestContext context = current().fork();
        return () -> context.resume(returningTrue(work));
    }

    /** Adapts work without a result to the methods that take a supplier. */
    public static Supplier<Boolean> returningTrue(Runnable work) {
        return () -> {
            work.run();
            return true;
        };
    }

    RequestContext fork() {
        return new RequestContext(permit, effort.map(Scheduled::fork));
    }

    /**
     * Does work in a context that {@link #fork} has returned. If the executor has given the thread
     * an effort already, and perhaps a slot with it, the thread keeps that.
     */
    <T> T resume(Supplier<T> work) {
        if (effort.isEmpty() || current().effort.isPresent()) {
            return permit.get(work);
        }
        return effort.get().get(() -> permit.get(work));
    }

    /** Does work with this context in place of the current one. */
    public <T> T get(Supplier<T> work) {
        return ScopedValue.where(CURRENT, this).call(work::get);
    }

    @Override
    public void count() {
        effort.ifPresent(Computing::count);
    }
}
