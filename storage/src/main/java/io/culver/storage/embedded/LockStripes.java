package io.culver.storage.embedded;

import io.culver.runtime.Locks;
import java.util.Collection;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Locks for compare-and-set on rows: only this process has opened the database, so a lock around
 * reading and writing is enough.
 */
public final class LockStripes {
    /** Enough that busy accounts rarely share a lock. */
    private static final int COUNT = 1 << 10;

    private final Lock[] locks =
            Stream.generate(ReentrantLock::new).limit(COUNT).toArray(Lock[]::new);

    public <T> T locked(Object key, Supplier<T> step) {
        return lockedAt(indexOf(key), step);
    }

    /** Takes the locks of all keys, always in the same order, as callers could deadlock. */
    public <T> T lockedAll(Collection<?> keys, Supplier<T> step) {
        Supplier<T> guarded = step;
        for (int index : keys.stream().mapToInt(LockStripes::indexOf).sorted().toArray()) {
            Supplier<T> inner = guarded;
            guarded = () -> lockedAt(index, inner);
        }
        return guarded.get();
    }

    private static int indexOf(Object key) {
        return Math.floorMod(key.hashCode(), COUNT);
    }

    private <T> T lockedAt(int index, Supplier<T> step) {
        Lock lock = locks[index];
        return Locks.get(lock, step);
    }
}
