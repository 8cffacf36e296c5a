package io.culver.runtime.probe;

import java.time.Duration;
import java.util.Arrays;

/**
 * How long the last probes of one node have taken, and when it was slow in the last minute. It
 * outlasts the node's connections. Times are of {@link System#nanoTime}. Thread-safe.
 */
public final class Delays {
    /** What a failed probe counts as, and the most that any probe does. */
    public static final Duration FAILED = Duration.ofSeconds(5);

    /**
     * The median is slow if four of these are, so that a pause of a few seconds changes nothing.
     */
    public static final int WINDOW = 7;

    private static final long UNANSWERED = -1;

    private final long[] begun = new long[WINDOW];
    private final long[] taken = new long[WINDOW];
    private long count;
    private long slowTicks;

    /** Notes that a probe is sent, and returns its number. */
    public synchronized long begin(long now) {
        begun[slot(count)] = now;
        taken[slot(count)] = UNANSWERED;
        return count++;
    }

    /** Only the first result of a probe counts. */
    public synchronized void answered(long number, long now) {
        end(number, now - begun[slot(number)]);
    }

    /** Only the first result of a probe counts. */
    public synchronized void failed(long number) {
        end(number, FAILED.toNanos());
    }

    private void end(long number, long nanos) {
        if (number < count && number >= count - WINDOW && taken[slot(number)] == UNANSWERED) {
            taken[slot(number)] = nanos;
        }
    }

    /** To be called once a tick while the node is connected, before the next probe is sent. */
    public synchronized void tick(long now) {
        slowTicks = slowTicks << 1 | (Slowness.isSound(last(now)) ? 0 : 1);
    }

    /**
     * To be called once a tick while the node is not connected. If it fell silent before it lost
     * the connection, it is still silent. Otherwise it has stopped, which is not held against it.
     */
    public synchronized void tickUnconnected() {
        slowTicks = slowTicks << 1 | (slowTicks & 1);
        Arrays.fill(taken, 0);
    }

    /** A probe without a result counts with the time that it has waited so far. */
    public synchronized Latency latency(long now) {
        long[] all = new long[WINDOW];
        Arrays.setAll(all, slot -> nanos(slot, now));
        Arrays.sort(all);
        return new Latency(Duration.ofNanos(all[WINDOW / 2]), slowTicks);
    }

    /** The delay of the last probe alone. */
    public synchronized Duration last(long now) {
        return Duration.ofNanos(nanos(slot(count - 1), now));
    }

    private long nanos(int slot, long now) {
        long nanos = taken[slot] == UNANSWERED ? now - begun[slot] : taken[slot];
        return Math.clamp(nanos, 0, FAILED.toNanos());
    }

    private static int slot(long number) {
        return Math.floorMod(number, WINDOW);
    }
}
