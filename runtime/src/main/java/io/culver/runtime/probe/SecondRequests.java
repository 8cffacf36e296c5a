package io.culver.runtime.probe;

import io.culver.runtime.TokenBucket;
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

    /** First requests that pay for a second one that was of no use. */
    static final int USELESS_COST = 100;

    /** Second requests that can be saved up: enough until a slow source is passed over. */
    static final int BURST = 100;

    private final TokenBucket credit = TokenBucket.withoutRate(BURST * COST);

    public void countFirst() {
        credit.giveBack(1);
    }

    /** Takes one second request from the budget; false if it has none. */
    public boolean trySpend() {
        return credit.tryTake(COST);
    }

    /**
     * Counts a second request that was of no use. Most are on an overloaded machine, where they
     * only add to the load, so they become ten times as rare.
     */
    public void countUseless() {
        credit.take(USELESS_COST - COST);
    }
}
