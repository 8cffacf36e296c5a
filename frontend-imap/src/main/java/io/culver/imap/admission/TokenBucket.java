package io.culver.imap.admission;

import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;

/** Limits a rate over time, but allows bursts. Thread-safe. */
final class TokenBucket {

    private final Clock clock;
    private final double perMillisecond;
    private final int burst;
    private double tokens;
    private long filledAt;

    TokenBucket(Clock clock, double perSecond, int burst) {
        this.clock = Clocks.monotonic(clock);
        this.perMillisecond = perSecond / 1000;
        this.burst = burst;
        this.tokens = burst;
        this.filledAt = this.clock.millis();
    }

    /**
     * Takes a token, or a part of one; returns false if there is not enough.
     *
     * @param part up to 1
     */
    synchronized boolean tryTake(double part) {
        fill();
        if (tokens < part) {
            return false;
        }
        tokens -= part;
        return true;
    }

    /** Reverts {@link #tryTake}. */
    synchronized void putBack(double part) {
        fill();
        tokens = Math.min(burst, tokens + part);
    }

    /** Takes a token, possibly in advance; returns how long the caller must wait for it. */
    synchronized Duration take() {
        fill();
        tokens--;
        return tokens >= 0
                ? Duration.ZERO
                : Duration.ofMillis((long) Math.ceil(-tokens / perMillisecond));
    }

    private void fill() {
        long now = clock.millis();
        long passed = Math.max(0, now - filledAt); // the clock may have been set back
        tokens = Math.min(burst, tokens + passed * perMillisecond);
        filledAt = now;
    }
}
