package io.culver.runtime.probe;

import java.time.Duration;

/**
 * The budget for asking a second source while the first one is late. If all are late, second
 * requests add a tenth to the load. Thread-safe.
 */
public final class SecondRequests {
    /** How long the first source has for itself. */
    public static final Duration PATIENCE = Duration.ofSeconds(1);

    /** First requests that earn a second one. */
    static final int COST = 10;

    /** Second requests that can be saved up: enough until a slow source is passed over. */
    static final int BURST = 100;

    private int credit = BURST * COST;

    public synchronized void countFirst() {
        credit = Math.min(credit + 1, BURST * COST);
    }

    /** Takes one second request from the budget; false if it has none. */
    public synchronized boolean trySpend() {
        boolean hasOne = credit >= COST;
        credit -= hasOne ? COST : 0;
        return hasOne;
    }
}
