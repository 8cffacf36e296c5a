package io.culver.runtime.probe;

import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * How fast a node answers: at present, and in the last minute.
 *
 * @param median the median delay of the last {@value Delays#WINDOW} probes
 * @param slowTicks a bit for each tick of the last minute in which the node was slow or silent; the
 *     lowest bit is the last tick
 */
public record Latency(Duration median, long slowTicks) {
    private static final long MINUTE = (1L << 60) - 1;
    private static final long LAST_PROBES = (1L << Delays.WINDOW) - 1;

    /** The latency of a node that has answered at once for a minute. */
    public static final Latency NONE = new Latency(Duration.ZERO, 0);

    /** The latency of a node that has not answered for a minute. */
    public static final Latency SILENT = new Latency(Delays.FAILED, MINUTE);

    /** A node that is slow or silent in a fifth of the minute may be an outlier. */
    private static final int TOO_MANY_SECONDS = 12;

    /** On a busy machine, all nodes are slow at times. An outlier is so this much more often. */
    private static final int FAR_MORE_OFTEN = 5;

    public Latency {
        slowTicks &= MINUTE;
    }

    /** For how many seconds of the last minute the node was slow or silent. */
    public int slowSeconds() {
        return Long.bitCount(slowTicks);
    }

    /**
     * Whether the node is far slower than half of all nodes, steadily or again and again.
     *
     * @param all includes this node
     */
    public boolean isOutlier(Collection<Latency> all) {
        return Slowness.isFarSlower(median, medians(all)) || keepsPausing(all);
    }

    public static List<Duration> medians(Collection<Latency> all) {
        return all.stream().map(Latency::median).toList();
    }

    /**
     * Whether the node is slow again, and has been so far more often than half of all nodes. One
     * late probe is not enough, as the slow seconds may be those of a fault that is over.
     */
    boolean keepsPausing(Collection<Latency> all) {
        return isSlowNow()
                && Long.bitCount(slowTicks & LAST_PROBES) > 1
                && slowSeconds() >= TOO_MANY_SECONDS
                && Slowness.areHalf(
                        all,
                        it ->
                                !it.isSlowNow()
                                        && FAR_MORE_OFTEN * it.slowSeconds() <= slowSeconds());
    }

    private boolean isSlowNow() {
        return (slowTicks & 1) != 0;
    }
}
