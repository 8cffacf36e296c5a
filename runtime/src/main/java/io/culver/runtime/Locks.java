package io.culver.runtime;

import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/** Holds a lock for one step. */
public final class Locks {
    private Locks() {}

    /** Returns the result of a step that runs with the lock. */
    public static <T> T get(Lock lock, Supplier<T> step) {
        lock.lock();
        try {
            return step.get();
        } finally {
            lock.unlock();
        }
    }

    /** The same for a step without a result. */
    public static void run(Lock lock, Runnable step) {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }
}
