package io.culver.perf.day;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs a step for each of many numbers, a few at a time. */
public final class Crew {
    /** The work for one number. */
    @FunctionalInterface
    public interface Step {
        void run(int number) throws InterruptedException;
    }

    private Crew() {}

    /** Runs the step for 0 to {@code count - 1}. The first exception ends all, and is rethrown. */
    public static void forEach(int count, int atOnce, Step step) throws InterruptedException {
        var next = new AtomicInteger();
        Callable<Boolean> member =
                () -> {
                    for (int number = next.getAndIncrement();
                            number < count;
                            number = next.getAndIncrement()) {
                        step.run(number);
                    }
                    return true;
                };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var ended = new ExecutorCompletionService<Boolean>(threads);
            try {
                for (int i = 0; i < atOnce; i++) {
                    var _ = ended.submit(member);
                }
                for (int i = 0; i < atOnce; i++) {
                    ended.take().get();
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException cause
                        ? cause
                        : new IllegalStateException(e);
            } finally {
                next.set(count);
                threads.shutdownNow();
            }
        }
    }
}
