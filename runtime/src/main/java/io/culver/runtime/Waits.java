package io.culver.runtime;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits without a checked exception. An interrupt ends each of them early, and the thread stays
 * interrupted, so that its next wait ends, too.
 */
public final class Waits {
    private Waits() {}

    /** A wait of the JDK with a time limit, such as {@code semaphore::tryAcquire}. */
    @FunctionalInterface
    public interface Timed {
        boolean await(long time, TimeUnit unit) throws InterruptedException;
    }

    /** Returns whether the wait has succeeded in time. An interrupt counts as a timeout. */
    @CanIgnoreReturnValue
    public static boolean within(Duration most, Timed wait) {
        try {
            return wait.await(TimeUnit.NANOSECONDS.convert(most), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Takes a permit, however long that takes. An interrupt is a {@link CancellationException}. */
    public static void acquire(Semaphore permits) {
        try {
            permits.acquire();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("Interrupted");
        }
    }

    /** Pauses in real time. Nothing but an interrupt ends the pause early. */
    public static void pause(Duration time) {
        pauseUntil(System.nanoTime() + time.toNanos());
    }

    /** As {@link #pause}, until {@link System#nanoTime} has reached {@code end}. */
    public static void pauseUntil(long end) {
        while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
