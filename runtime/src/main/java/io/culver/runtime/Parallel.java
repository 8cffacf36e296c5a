package io.culver.runtime;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import org.slf4j.MDC;

/**
 * Runs work on other threads, in the {@link RequestContext} of its caller: with the caller's write
 * permit, and on the budget of the caller's user. Only {@link #detach} and {@link #later} leave the
 * context behind. No other scoped value is passed on. ADR 0099
 */
public final class Parallel {
    /** A virtual thread for each task, with the log facts of the thread that starts it. */
    public static final Executor NEW_THREADS = Parallel::startThread;

    private static final ScopedValue<Boolean> IN_TURN = ScopedValue.newInstance();

    private Parallel() {}

    /**
     * Runs a step for each value, and returns the results in the order of the values. A single
     * value gets a thread, too, so that a small test sees what a large installation does.
     *
     * <p>After a failure, begins no further step, waits for those that run, and throws the failure
     * of the earliest value. If the caller is interrupted, fails as {@link #await} does.
     */
    public static <T, R> List<R> map(
            Executor threads, int atOnce, Collection<T> values, Function<T, R> step) {
        if (isInTurn()) {
            return values.stream().map(step).toList();
        }
        List<FutureTask<R>> steps = new ArrayList<>();
        values.forEach(it -> steps.add(new FutureTask<>(() -> step.apply(it))));
        return new Steps<>(steps).runAll(threads, Math.min(atOnce, values.size()));
    }

    /** The same on new threads. */
    public static <T, R> List<R> map(int atOnce, Collection<T> values, Function<T, R> step) {
        return map(NEW_THREADS, atOnce, values, step);
    }

    /** The same for a few values, all at once. */
    public static <T, R> List<R> map(Executor threads, Collection<T> values, Function<T, R> step) {
        return map(threads, values.size(), values, step);
    }

    /** As {@link #map(Executor, int, Collection, Function)}, for steps without a result. */
    public static <T> void forEach(
            Executor threads, int atOnce, Collection<T> values, Consumer<T> step) {
        Function<T, T> returning =
                value -> {
                    step.accept(value);
                    return value;
                };
        var _ = map(threads, atOnce, values, returning);
    }

    /** The same on new threads. */
    public static <T> void forEach(int atOnce, Collection<T> values, Consumer<T> step) {
        forEach(NEW_THREADS, atOnce, values, step);
    }

    /** Maps a stream that may end early. That, or a failure, interrupts the steps that run. */
    public static <T, R> Gatherer<T, ?, R> mapping(int atOnce, Function<T, R> step) {
        RequestContext context = RequestContext.current().fork();
        Map<String, String> facts = logFacts();
        return Gatherers.mapConcurrent(
                atOnce,
                value -> {
                    MDC.setContextMap(facts);
                    return context.fork().resume(() -> step.apply(value));
                });
    }

    /** Begins a step whose result the caller will wait for. */
    public static <R> Future<R> begin(Executor threads, Callable<R> step) {
        var task = new FutureTask<>(step);
        start(threads, task);
        return task;
    }

    /** Begins work that reports its end itself. */
    public static void start(Executor threads, Runnable work) {
        threads.execute(RequestContext.carried(work));
    }

    /**
     * Begins work that may write even after its caller's time limit or claim has ended.
     *
     * @param reason why that is right; only for the reader of the call
     */
    public static void detach(String reason, Executor threads, Runnable work) {
        threads.execute(() -> WritePermit.NONE.run(work));
    }

    /**
     * Has a timer run work after a delay, without the caller's context. Returns false, and drops
     * the work, if the timer was shut down because its service is stopping.
     */
    @CanIgnoreReturnValue
    public static boolean later(ScheduledExecutorService timer, Duration delay, Runnable work) {
        try {
            var _ = timer.schedule(work, delay.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (RejectedExecutionException _) {
            return false;
        }
    }

    /**
     * Returns the result of a step, or throws its failure. If the caller is interrupted, fails with
     * {@code UNAVAILABLE}, and does not interrupt the step.
     */
    @CanIgnoreReturnValue
    public static <R> R await(Future<R> step) {
        try {
            return step.get();
        } catch (InterruptedException _) {
            throw MailException.interrupted();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failure.getCause());
        }
    }

    /**
     * Waits at most this long, and returns whether the step has ended, with a result or a failure.
     * If the caller is interrupted, fails as {@link #await} does.
     */
    public static boolean endsWithin(Future<?> step, Duration most) {
        try {
            var _ = step.get(TimeUnit.NANOSECONDS.convert(most), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | CancellationException _) {
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (InterruptedException _) {
            throw MailException.interrupted();
        }
    }

    /**
     * Runs work in which {@code map} and {@code forEach} take their steps on the calling thread, so
     * that a simulation decides their order.
     */
    public static void inTurn(Runnable work) {
        ScopedValue.where(IN_TURN, true).run(work);
    }

    public static boolean isInTurn() {
        return IN_TURN.isBound();
    }

    private static Map<String, String> logFacts() {
        return Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
    }

    private static void startThread(Runnable task) {
        Map<String, String> facts = logFacts();
        Thread.startVirtualThread(() -> {
            MDC.setContextMap(facts);
            task.run();
        });
    }

    /** The steps of one call. Each thread has a first one, and then takes the next that is left. */
    private static final class Steps<R> {
        private final List<FutureTask<R>> all;
        private final AtomicInteger next = new AtomicInteger();
        private volatile boolean isGivenUp;

        Steps(List<FutureTask<R>> all) {
            this.all = all;
        }

        List<R> runAll(Executor threads, int count) {
            next.set(count);
            try {
                List<Future<Boolean>> workers = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    int first = i;
                    workers.add(begin(threads, () -> runFrom(first)));
                }
                workers.forEach(Parallel::await);
            } finally {
                isGivenUp = true;
            }
            // Steps are taken in order, so a failure comes before any step that was not begun.
            return all.stream().map(Parallel::await).toList();
        }

        private boolean runFrom(int first) {
            for (int i = first; i < all.size(); i = next.getAndIncrement()) {
                all.get(i).run();
                if (all.get(i).state() == Future.State.FAILED) {
                    isGivenUp = true;
                }
                if (isGivenUp) {
                    return false;
                }
            }
            return true;
        }
    }
}
