package io.culver.mailbox.work;

import io.culver.mailbox.limits.WorkLimits;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** What one account, or all background work, may take of a node. Thread-safe. */
final class Share {
    private final int count;
    private final Semaphore slots;
    private final ReadingBudget reading;

    /** Held by the step that begins to read next. */
    private final ReentrantLock next = new ReentrantLock(true);

    Share(int count, double readingRate) {
        this.count = count;
        this.slots = new Semaphore(count, true);
        this.reading = new ReadingBudget(readingRate, System.nanoTime());
    }

    /** Whether so many calls wait that no further one may. */
    boolean isFull() {
        return slots.getQueueLength() + next.getQueueLength()
                >= count * WorkLimits.WAITING_PER_SLOT;
    }

    boolean take(long patience) throws InterruptedException {
        return slots.tryAcquire(patience, TimeUnit.NANOSECONDS);
    }

    void release() {
        slots.release();
    }

    ReadingBudget reading() {
        return reading;
    }

    /**
     * Begins a step of reading when the budget allows it, or when patience ends.
     *
     * @param applies whether the budget applies at the moment
     * @return the nanoseconds for which the budget has held up this step and those behind it
     */
    long beginReading(long patience, BooleanSupplier applies) throws InterruptedException {
        long since = System.nanoTime();
        reading.countWaiting(1, since);
        boolean isNext = false;
        try {
            isNext = applies.getAsBoolean() && next.tryLock(patience, TimeUnit.NANOSECONDS);
            return isNext ? pause(patience - (System.nanoTime() - since), applies) : 0;
        } finally {
            long now = System.nanoTime();
            reading.countWaiting(-1, now);
            reading.begin(now);
            if (isNext) {
                next.unlock();
            }
        }
    }

    private long pause(long patience, BooleanSupplier applies) {
        long limit = Math.min(patience, WorkLimits.READING_DEBT.toNanos());
        long since = System.nanoTime();
        long paused = 0;
        while (applies.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            long delay = Math.min(reading.delay(since + paused), limit - paused);
            if (delay <= 0) {
                break;
            }
            LockSupport.parkNanos(delay);
            paused = System.nanoTime() - since;
        }
        return paused;
    }
}
