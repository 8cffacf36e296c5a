package io.culver.runtime.schedule;

import io.culver.runtime.Waits;
import java.time.Duration;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;

/**
 * A number of turns, and the queue for them. A waiter's position is a time, and the earliest goes
 * first. So work that is dated later yields to other work, but cannot starve. Times are in
 * nanoseconds. Thread-safe.
 */
final class Turns {
    static final long FOR_EVER = Long.MAX_VALUE;

    private record Waiter(long position, long number, long since, CountDownLatch turn) {}

    private static final Comparator<Waiter> ORDER =
            Comparator.comparingLong(Waiter::position).thenComparingLong(Waiter::number);

    private final int count;
    private final NavigableSet<Waiter> queue = new TreeSet<>(ORDER);
    private long arrivals;
    private int taken;

    Turns(int count) {
        this.count = count;
    }

    synchronized int taken() {
        return taken;
    }

    synchronized int waiting() {
        return queue.size();
    }

    /** For how long the first waiter has been due. */
    synchronized long overdue(long now) {
        return queue.isEmpty() ? 0 : now - Math.max(queue.first().since, queue.first().position);
    }

    /**
     * Waits for a turn. Returns false if none came in time, or if the thread was interrupted, which
     * it then still is.
     */
    boolean take(long now, long position, long patience) {
        Waiter waiter;
        synchronized (this) {
            if (taken < count) {
                taken++;
                return true;
            }
            waiter = new Waiter(position, arrivals++, now, new CountDownLatch(1));
            queue.add(waiter);
        }
        Waits.within(Duration.ofNanos(patience), waiter.turn::await);
        synchronized (this) {
            return !queue.remove(waiter);
        }
    }

    /** Takes a turn even if none is free. */
    synchronized void takeAtOnce() {
        taken++;
    }

    /** Passes the turn to the first waiter, if there is one. */
    synchronized void release() {
        if (taken > count || queue.isEmpty()) {
            taken--;
        } else {
            queue.removeFirst().turn.countDown();
        }
    }
}
