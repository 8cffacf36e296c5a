package io.culver.runtime.schedule;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Notices that other processes wait for the cores of this machine. They do if this process has work
 * for all its cores, and yet the system gives it less than half of their time. Thread-safe.
 */
final class OtherProcesses {
    static final Duration WINDOW = Duration.ofMillis(100);

    /** A process that holds back has too little work to tell, so a finding lasts this long. */
    static final Duration FINDING = Duration.ofSeconds(3);

    private final int cores;
    private final LongSupplier processorTime;
    private boolean isMeasuring;
    private long began;
    private long usedBefore;
    private long waitUntil;

    /**
     * @param processorTime the nanoseconds for which this process has computed
     */
    OtherProcesses(int cores, LongSupplier processorTime, long now) {
        this.cores = cores;
        this.processorTime = processorTime;
        this.waitUntil = now;
    }

    /** To be called at the end of each slice, with whether this process has work for all cores. */
    synchronized boolean areWaiting(long now, boolean isSaturated) {
        long passed = now - began;
        if (!isSaturated) {
            isMeasuring = false;
        } else if (!isMeasuring || passed >= WINDOW.toNanos()) {
            long used = processorTime.getAsLong();
            if (isMeasuring && used - usedBefore < passed * cores / 2) {
                waitUntil = now + FINDING.toNanos();
            }
            isMeasuring = true;
            began = now;
            usedBefore = used;
        }
        return waitUntil - now > 0;
    }
}
