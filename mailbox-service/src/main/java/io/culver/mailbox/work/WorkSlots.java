package io.culver.mailbox.work;

import io.culver.mailbox.limits.WorkLimits;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The slots for work at a node, and the queue for them. Times are those of {@link System#nanoTime}.
 * Thread-safe.
 */
final class WorkSlots {
    private static final Comparator<Waiter> ORDER =
            Comparator.<Waiter>comparingLong(it -> it.position).thenComparingLong(it -> it.number);

    private final int count;
    private final ReentrantLock lock = new ReentrantLock();
    private final NavigableSet<Waiter> queue = new TreeSet<>(ORDER);
    private long arrivals;

    /** The moving average of the time for which a slot is held. */
    private long usualNanos;

    /** Written under the lock only. */
    private volatile int taken;

    private volatile int waiting;

    private record Waiter(long position, long number, long since, Condition turn) {}

    WorkSlots(int count) {
        this.count = count;
    }

    int taken() {
        return taken;
    }

    int waiting() {
        return waiting;
    }

    /** Whether so many wait that no further call may. */
    boolean isFull() {
        return waiting >= count * WorkLimits.WAITING_PER_SLOT;
    }

    /** Whether a command that arrives now would wait too long. */
    boolean isOverloaded(long now) {
        if (waiting == 0) {
            return false;
        }
        lock.lock();
        try {
            if (queue.isEmpty()) {
                return false;
            }
            Waiter first = queue.getFirst();
            long waited = now - Math.max(first.since, first.position);
            long expected = queue.size() * usualNanos / count;
            return Math.max(waited, expected) > WorkLimits.QUEUE.toNanos();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for a slot, and returns whether it was taken.
     *
     * @param position a time; the earliest goes first
     */
    boolean take(long position, long patience) throws InterruptedException {
        lock.lock();
        try {
            boolean isFree = (taken < count && queue.isEmpty()) || await(position, patience);
            if (isFree) {
                change(1);
            }
            return isFree;
        } finally {
            wakeFirst();
            lock.unlock();
        }
    }

    private boolean await(long position, long patience) throws InterruptedException {
        var waiter = new Waiter(position, arrivals++, System.nanoTime(), lock.newCondition());
        queue.add(waiter);
        waiting = queue.size();
        try {
            long left = patience;
            while (taken >= count || !queue.getFirst().equals(waiter)) {
                if (left <= 0) {
                    return false;
                }
                left = waiter.turn.awaitNanos(left);
            }
            return true;
        } finally {
            queue.remove(waiter);
            waiting = queue.size();
        }
    }

    /** Takes a slot even if none is free. */
    void takeAtOnce() {
        lock.lock();
        try {
            change(1);
        } finally {
            lock.unlock();
        }
    }

    void release(long heldNanos) {
        lock.lock();
        try {
            // One long step must not count as an overload.
            usualNanos += (Math.min(heldNanos, WorkLimits.QUEUE.toNanos()) - usualNanos) / count;
            change(-1);
            wakeFirst();
        } finally {
            lock.unlock();
        }
    }

    private void change(int slots) {
        int before = taken;
        taken = before + slots;
    }

    private void wakeFirst() {
        if (taken < count && !queue.isEmpty()) {
            queue.getFirst().turn.signal();
        }
    }
}
