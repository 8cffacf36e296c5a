package io.culver.accounts.password;

import io.culver.accounts.limits.AccountLimit;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.runtime.Waits;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A small pool of platform threads for password hashing, so that a flood of logins takes only
 * bounded processor time and memory. Each of Culver's own hashes takes a core for about 80 ms, and
 * 19 MiB.
 */
final class HashingPool implements AutoCloseable {
    private final Semaphore cores;
    private final int queue;
    private final Duration patience;
    private final ThreadPoolExecutor threads;
    private final AtomicLong arrivals = new AtomicLong();

    /**
     * Creates a pool.
     *
     * @param cores a permit is held while a task runs; pools share them
     * @param queue how many tasks may wait for a thread; beyond that, those with the last positions
     *     are refused
     * @param patience how long a task may wait for a thread
     */
    HashingPool(int threadCount, Semaphore cores, int queue, Duration patience) {
        this.cores = cores;
        this.queue = queue;
        this.patience = patience;
        threads =
                new ThreadPoolExecutor(
                        threadCount,
                        threadCount,
                        0,
                        TimeUnit.SECONDS,
                        new PriorityBlockingQueue<>(),
                        Thread.ofPlatform().name("hashing-", 0).daemon().factory());
    }

    /** A pool that refuses nothing, for callers that bound their own number and time. */
    static HashingPool patient(int threadCount, Semaphore cores) {
        return new HashingPool(
                threadCount, cores, Integer.MAX_VALUE, Duration.ofMillis(Long.MAX_VALUE));
    }

    /** Work that waits for a thread, or runs. */
    private static final class Task<T> extends FutureTask<T> implements Comparable<Task<?>> {
        private static final Comparator<Task<?>> ORDER =
                Comparator.<Task<?>>comparingInt(task -> task.position)
                        .thenComparingLong(task -> task.arrival);

        private final int position;
        private final long arrival;

        Task(Callable<T> work, int position, long arrival) {
            super(work);
            this.position = position;
            this.arrival = arrival;
        }

        void refuse(MailException reason) {
            setException(reason);
        }

        @Override
        public int compareTo(Task<?> other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Runs the work and waits for its result. Fails with {@code UNAVAILABLE} if the queue is full
     * of tasks that are run first, or the work does not start in time.
     *
     * @param position tasks with a lower one are run first
     */
    <T> T run(int position, Callable<T> work) {
        Task<T> task = new Task<>(() -> onCore(work), position, arrivals.getAndIncrement());
        try {
            threads.execute(task);
            refuseTheLast();
            // A task that has started does not take long.
            if (!Parallel.endsWithin(task, patience) && threads.remove(task)) {
                task.refuse(busy());
            }
            return Parallel.await(task);
        } catch (RejectedExecutionException e) {
            throw stopping();
        }
    }

    private <T> T onCore(Callable<T> work) throws Exception {
        Waits.until(cores::acquire, HashingPool::stopping);
        try {
            return work.call();
        } finally {
            cores.release();
        }
    }

    /** Refuses waiting tasks beyond the limit, which may include the one that was just added. */
    private void refuseTheLast() {
        // Others refuse at the same time: the one that is last must be one too many.
        List<Runnable> tasks = List.copyOf(threads.getQueue());
        while (tasks.size() > queue) {
            tasks.stream()
                    .map(task -> (Task<?>) task)
                    .max(Comparator.naturalOrder())
                    .filter(threads::remove)
                    .ifPresent(task -> task.refuse(busy()));
            tasks = List.copyOf(threads.getQueue());
        }
    }

    /** The number of tasks that wait for a thread. */
    int waiting() {
        return threads.getQueue().size();
    }

    private static MailException busy() {
        return AccountLimit.HASHING_WAIT.refusal();
    }

    private static MailException stopping() {
        return new MailException(MailError.UNAVAILABLE, "The node is stopping");
    }

    @Override
    public void close() {
        threads.shutdownNow().forEach(task -> ((Task<?>) task).refuse(stopping()));
    }
}
