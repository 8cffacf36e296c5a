package io.culver.proto.routing;

/**
 * How many keys a node takes, compared with a node that neither joins nor stops.
 *
 * @param isLeaving whether the node is stopping
 * @param isPassedOver whether the node is sick: it has given up its weight, or this caller finds it
 *     slow
 */
public record Weight(int percent, boolean isLeaving, boolean isPassedOver) {
    public static final Weight NONE = new Weight(0, false);
    public static final Weight FULL = new Weight(100, false);
    public static final Weight PASSED_OVER = new Weight(0, false, true);

    public Weight {
        if (percent < 0 || percent > 100) {
            throw new IllegalArgumentException("weight out of range: " + percent);
        }
    }

    public Weight(int percent, boolean isLeaving) {
        this(percent, isLeaving, false);
    }

    public boolean isFull() {
        return percent == 100;
    }

    /** From 0 to 1. */
    public double fraction() {
        return percent / 100.0;
    }

    /** Whether the node has yet to reach the full weight. */
    public boolean isJoining() {
        return !isFull() && !isLeaving && !isPassedOver;
    }
}
