package io.culver.runtime.probe;

import java.time.Duration;
import java.util.Arrays;

/**
 * How long the last probes of one node have taken. Times are of {@link System#nanoTime}.
 * Thread-safe.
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

    /** A probe without a result counts with the time that it has waited so far. */
    public synchronized Duration median(long now) {
        long[] all = new long[WINDOW];
        Arrays.setAll(all, slot -> nanos(slot, now));
        Arrays.sort(all);
        return Duration.ofNanos(all[WINDOW / 2]);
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
