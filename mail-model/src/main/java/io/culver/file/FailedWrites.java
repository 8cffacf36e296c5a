package io.culver.file;

import java.time.Duration;

/** Knows whether writing one kind of file has failed lately. Thread-safe. */
public final class FailedWrites {
    /** The gauge that has {@link #gauge} for each {@link #PART}. The verdict reads all of them. */
    public static final String METRIC = "culver_writes_failing";

    public static final String PART = "part";

    private static final Duration RECENT = Duration.ofMinutes(1);

    private volatile long last = System.nanoTime() - RECENT.toNanos();

    public void note() {
        last = System.nanoTime();
    }

    /** Whether a write has failed in the last minute. */
    public boolean isRecent() {
        return System.nanoTime() - last < RECENT.toNanos();
    }

    public double gauge() {
        return isRecent() ? 1 : 0;
    }
}
