package io.culver.file;

import java.util.concurrent.Semaphore;

/** The file handles for one purpose. Thread-safe. */
public final class HandleShare {
    private static final int LAST_MAX = 256;

    private final int size;
    private final Semaphore free;

    public HandleShare(int size) {
        this.size = size;
        this.free = new Semaphore(size);
    }

    public int size() {
        return size;
    }

    /** Takes a handle, which the caller must {@link #release}. False if none is left. */
    public boolean tryTake() {
        return free.tryAcquire();
    }

    public void release() {
        free.release();
    }

    /** Whether only the last handles are left, which serve to refuse clients in words. */
    public boolean isNearlyUsed() {
        return free.availablePermits() < Math.min(size / 16, LAST_MAX);
    }
}
