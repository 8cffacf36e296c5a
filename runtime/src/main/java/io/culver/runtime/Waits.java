package io.culver.runtime;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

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

    /** A wait without a result, such as {@code latch::await}. */
    @FunctionalInterface
    public interface Event {
        void await() throws InterruptedException;
    }

    /** A wait for a value, such as {@code queue::take}. */
    @FunctionalInterface
    public interface Value<T> {
        T await() throws InterruptedException;
    }

    /** Returns the value. If the thread is interrupted, throws the given failure. */
    public static <T, X extends Exception> T take(Value<T> value, Supplier<X> ifInterrupted)
            throws X {
        try {
            return value.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ifInterrupted.get();
        }
    }

    /** Waits for the event. If the thread is interrupted, throws the given failure. */
    public static <X extends Exception> void until(Event event, Supplier<X> ifInterrupted)
            throws X {
        if (!until(event)) {
            throw ifInterrupted.get();
        }
    }

    /** Waits for the event, and returns false if the thread was interrupted first. */
    @CanIgnoreReturnValue
    public static boolean until(Event event) {
        try {
            event.await();
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** As {@link #within}, but an interrupt fails with {@code UNAVAILABLE}. */
    public static boolean withinOrFail(Duration most, Timed wait) {
        long nanos = TimeUnit.NANOSECONDS.convert(most);
        return take(() -> wait.await(nanos, TimeUnit.NANOSECONDS), MailException::interrupted);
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
        until(permits::acquire, () -> new CancellationException("Interrupted"));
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
