package io.culver.search.ingest;

import io.culver.model.AccountId;
import io.culver.runtime.Locks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The threads that index accounts. Each run indexes the new mail of one account. After a node
 * fails, another one has thousands of accounts to index: those that a query waits for come first.
 *
 * <p>Short runs start as threads become free. A long run also needs one of a few permits, because
 * it holds much data on the heap.
 */
final class FollowerThreads implements AutoCloseable {
    private final PriorityBlockingQueue<Runnable> queue = new PriorityBlockingQueue<>();
    private final ThreadPoolExecutor threads;
    private final AtomicLong submitted = new AtomicLong();
    private final Set<AccountId> urgent = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition isChanged = lock.newCondition();

    /** Accounts whose long runs wait for a permit. */
    private final List<AccountId> waiting = new ArrayList<>();

    private int permits;

    /**
     * Uses platform threads, because opening and closing an index would block the carriers of
     * virtual threads.
     *
     * @param atOnce the number of threads
     * @param longAtOnce the number of concurrent long runs
     */
    FollowerThreads(int atOnce, int longAtOnce) {
        permits = longAtOnce;
        threads =
                new ThreadPoolExecutor(
                        atOnce,
                        atOnce,
                        0,
                        TimeUnit.SECONDS,
                        queue,
                        Thread.ofPlatform().name("index-", 0).factory());
    }

    private final class Task implements Runnable, Comparable<Task> {
        private static final Comparator<Task> ORDER =
                Comparator.comparing((Task task) -> !task.isUrgent)
                        .thenComparingLong(task -> task.number);

        private final AccountId account;
        private final Runnable work;
        private final boolean isUrgent;
        private final long number;

        Task(AccountId account, Runnable work, boolean isUrgent, long number) {
            this.account = account;
            this.work = work;
            this.isUrgent = isUrgent;
            this.number = number;
        }

        @Override
        public void run() {
            try {
                work.run();
            } finally {
                urgent.remove(account);
            }
        }

        @Override
        public int compareTo(Task other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Runs a task on the next free thread. An account must have at most one task at a time.
     *
     * @throws java.util.concurrent.RejectedExecutionException after {@link #close}
     */
    void submit(AccountId account, Runnable work) {
        threads.execute(
                new Task(account, work, urgent.contains(account), submitted.incrementAndGet()));
    }

    /**
     * Puts an account before others until its run ends, because a query waits for it.
     *
     * @throws java.util.concurrent.RejectedExecutionException after {@link #close}
     */
    void prioritize(AccountId account) {
        if (urgent.add(account)) {
            queue.stream()
                    .map(Task.class::cast)
                    .filter(task -> task.account.equals(account) && threads.remove(task))
                    .forEach(task -> submit(account, task.work));
            wakeWaiting();
        }
    }

    /** Whether a query waits for the account. */
    boolean isUrgent(AccountId account) {
        return urgent.contains(account);
    }

    private void wakeWaiting() {
        Locks.run(lock, isChanged::signalAll);
    }

    /** Waits for the permit of a long run, which {@link #endLong} returns. */
    void beginLong(AccountId account) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            waiting.add(account);
            try {
                while (permits == 0 || !next().equals(account)) {
                    isChanged.await();
                }
                permits--;
            } finally {
                waiting.remove(account);
                isChanged.signalAll(); // another permit may be free
            }
        } finally {
            lock.unlock();
        }
    }

    /** The number of accounts that wait for the permit of a long run. */
    int waiting() {
        return Locks.get(lock, waiting::size);
    }

    private AccountId next() {
        return waiting.stream().filter(urgent::contains).findFirst().orElse(waiting.getFirst());
    }

    void endLong() {
        lock.lock();
        try {
            permits++;
            isChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Interrupts all runs and waits for their end. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
