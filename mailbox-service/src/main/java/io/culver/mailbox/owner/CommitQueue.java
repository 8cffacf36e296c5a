package io.culver.mailbox.owner;

import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The requests that wait to be committed, in order. While there are any, one task takes them in
 * groups; requests that arrive during a commit are in the next group. An idle account has no task.
 * The caller of {@link #run} commits the first group itself, as switching to another thread and
 * back takes as long as small commits. Thread-safe.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>At most one task or caller commits at a time, and {@code isRunning} is true exactly from
 *       the moment at which one is to begin until the queue is found empty. So groups are committed
 *       one after the other.
 *   <li>If requests are waiting, {@code isRunning} is true: none waits without a task that will
 *       take it.
 *   <li>Every request that was added ends: with an answer or a failure.
 * </ul>
 */
final class CommitQueue {
    private final Executor executor;
    private final UnaryOperator<List<PendingRequest>> complete;
    private final Function<List<PendingRequest>, List<PendingRequest>> commit;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    private final Deque<PendingRequest> waiting = new ArrayDeque<>();
    private boolean isRunning;
    private boolean isClosed;

    /**
     * Creates an empty queue.
     *
     * @param complete returns a group with the requests that are to go with it
     * @param commit answers the requests of a group, and returns those that did not fit
     */
    CommitQueue(
            Executor executor,
            UnaryOperator<List<PendingRequest>> complete,
            Function<List<PendingRequest>, List<PendingRequest>> commit) {
        this.executor = executor;
        this.complete = complete;
        this.commit = commit;
    }

    /** Adds a request. Fails with {@code UNAVAILABLE} if the queue is full or closed. */
    void add(PendingRequest pending) {
        if (isFirst(pending)) {
            start();
        }
    }

    /** Adds a request, and commits it on this thread unless others are being committed. */
    void run(PendingRequest pending) {
        if (isFirst(pending)) {
            try {
                commitNext();
            } catch (RuntimeException | Error e) { // the request has failed, and the caller has not
                Thread caller = Thread.currentThread();
                caller.getUncaughtExceptionHandler().uncaughtException(caller, e);
            } finally {
                pending.facts().apply(); // the commit has changed those of this thread
                startIfAnyWait();
            }
        }
    }

    /** Adds a request. Returns whether the caller must see that it is committed. */
    private boolean isFirst(PendingRequest pending) {
        lock.lock();
        try {
            if (isClosed) {
                throw shuttingDown();
            }
            if (waiting.size() >= MailboxLimits.QUEUED_REQUESTS) {
                throw MailboxLimit.QUEUED_REQUESTS.refusal();
            }
            waiting.add(pending);
            boolean isFirst = !isRunning;
            isRunning = true;
            return isFirst;
        } finally {
            lock.unlock();
        }
    }

    private static MailException shuttingDown() {
        return new MailException(MailError.UNAVAILABLE, "Shutting down");
    }

    /** The number of waiting requests. */
    int size() {
        lock.lock();
        try {
            return waiting.size();
        } finally {
            lock.unlock();
        }
    }

    private void start() {
        try {
            executor.execute(this::commitAll);
        } catch (RejectedExecutionException _) {
            lock.lock();
            try {
                waiting.forEach(it -> it.fail(shuttingDown()));
                waiting.clear();
                isRunning = false;
                idle.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private void startIfAnyWait() {
        if (isAnyWaiting()) {
            start();
        }
    }

    private void commitAll() {
        boolean isFinished = false;
        try {
            while (isAnyWaiting()) {
                commitNext();
            }
            isFinished = true;
        } finally {
            if (!isFinished) {
                start(); // an error ended this task, but requests may be waiting
            }
        }
    }

    private void commitNext() {
        List<PendingRequest> group = next();
        List<PendingRequest> rest = List.of();
        try {
            group = complete.apply(group);
            rest = commit.apply(group);
        } finally {
            putBack(rest);
            List<PendingRequest> later = rest;
            // Whatever went wrong, no caller waits for ever.
            group.stream()
                    .filter(it -> !it.hasEnded() && !later.contains(it))
                    .forEach(it -> it.fail(MailException.outcomeUnknown()));
        }
    }

    /** If nothing waits, the caller's work has ended. */
    private boolean isAnyWaiting() {
        lock.lock();
        try {
            if (waiting.isEmpty()) {
                isRunning = false;
                idle.signalAll();
            }
            return isRunning;
        } finally {
            lock.unlock();
        }
    }

    private List<PendingRequest> next() {
        lock.lock();
        try {
            if (!isRunning) {
                throw new IllegalStateException("a second task took requests of the account");
            }
            List<PendingRequest> group = new ArrayList<>();
            while (!waiting.isEmpty() && group.size() < MailboxLimits.COMMIT_ENTRIES) {
                group.add(waiting.remove());
            }
            return group;
        } finally {
            lock.unlock();
        }
    }

    private void putBack(List<PendingRequest> rest) {
        lock.lock();
        try {
            for (int i = rest.size() - 1; i >= 0; i--) {
                waiting.addFirst(rest.get(i));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Refuses new requests, and waits until the others have ended or the time is up. */
    void close(Duration patience) {
        lock.lock();
        try {
            isClosed = true;
            long nanos = patience.toNanos();
            while (isRunning && nanos > 0) {
                nanos = idle.awaitNanos(nanos);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }
}
