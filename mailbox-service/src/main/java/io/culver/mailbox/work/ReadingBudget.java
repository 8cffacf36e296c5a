package io.culver.mailbox.work;

import io.culver.mailbox.limits.WorkLimits;

/**
 * The time that one account may spend on searches and downloads: a token bucket that drains while
 * they run. It applies only to steps that overlap with others of the account, so a single
 * connection is never slowed. Times are in nanoseconds. Thread-safe.
 */
final class ReadingBudget {
    private final double rate;
    private double balance = (double) WorkLimits.READING_BURST.toNanos();
    private long updated;
    private int waiting;
    private int running;

    /**
     * @param rate seconds of reading that each second earns
     */
    ReadingBudget(double rate, long now) {
        this.rate = rate;
        this.updated = now;
    }

    /** Counts a step that waits, or with -1 one that no longer does. */
    synchronized void countWaiting(int steps, long now) {
        advance(now);
        waiting += steps;
    }

    /** How long a step that waits must at least wait still. */
    synchronized long delay(long now) {
        advance(now);
        return overlaps() && balance < 0 ? (long) Math.ceil(-balance / rate) : 0;
    }

    /** Whether the account reads more than its budget allows. */
    synchronized boolean isExceeded(long now) {
        advance(now);
        return balance < 0;
    }

    synchronized void begin(long now) {
        advance(now);
        running++;
        charge(WorkLimits.READING_STEP.toNanos());
    }

    /** Ends a step that has produced this many octets. */
    synchronized void end(long octets, long now) {
        advance(now);
        charge(octets * WorkLimits.READING_OCTET.toNanos());
        running--;
    }

    private boolean overlaps() {
        return waiting + running > 1;
    }

    private void charge(long nanos) {
        add(overlaps() ? (double) -nanos : 0);
    }

    private void advance(long now) {
        long elapsed = Math.max(0, now - updated);
        updated += elapsed;
        add((double) elapsed * (rate - (overlaps() ? running : 0)));
    }

    private void add(double nanos) {
        double least = -rate * (double) WorkLimits.READING_DEBT.toNanos();
        balance = Math.clamp(balance + nanos, least, (double) WorkLimits.READING_BURST.toNanos());
    }
}
