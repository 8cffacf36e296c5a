package io.culver.runtime;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits a rate, but allows bursts. The bucket begins full, and earns tokens steadily until it is
 * full again. A token stands for whatever the caller counts, such as a command or an octet.
 *
 * <p>A caller that can refuse work calls {@link #tryTake}. One that delays work, or learns its cost
 * only afterwards, calls {@link #take}, which may leave the bucket in debt. The bucket itself never
 * blocks. Thread-safe.
 */
public final class TokenBucket {
    private final LongSupplier nanos;
    private final double periodNanos;
    private final double burst;
    private double rate;

    /**
     * The tokens, multiplied by {@link #periodNanos}. So each nanosecond adds {@link #rate}, and
     * many short steps earn exactly as much as a long one.
     */
    private double balance;

    private long filledAt;

    /**
     * @param rate the tokens that each period earns
     * @param burst the most tokens that can be saved up
     * @param nanos a monotonic clock, such as {@code System::nanoTime} or {@code Clocks.nanos}
     */
    public TokenBucket(double rate, Duration period, double burst, LongSupplier nanos) {
        this.nanos = nanos;
        this.periodNanos = (double) period.toNanos();
        this.burst = burst;
        this.rate = rate;
        this.balance = burst * periodNanos;
        this.filledAt = nanos.getAsLong();
    }

    /** A bucket for something that may happen once in each period, such as a warning. */
    public static TokenBucket oncePer(Duration period, LongSupplier nanos) {
        return new TokenBucket(1, period, 1, nanos);
    }

    /** A bucket that earns nothing by time, but only by {@link #giveBack}. */
    public static TokenBucket withoutRate(double burst) {
        return new TokenBucket(0, Duration.ofNanos(1), burst, () -> 0);
    }

    /** Takes the tokens if the bucket has them all, and returns whether it did. */
    public synchronized boolean tryTake(double tokens) {
        boolean hasEnough = available() >= tokens;
        if (hasEnough) {
            add(-tokens);
        }
        return hasEnough;
    }

    /** Takes the tokens, on credit if need be. Returns the time until all debt is paid. */
    @CanIgnoreReturnValue
    public synchronized Duration take(double tokens) {
        fill();
        add(-tokens);
        return timeUntil(0);
    }

    /** Adds tokens, such as those of work that was not done. The burst still bounds the bucket. */
    public synchronized void giveBack(double tokens) {
        fill();
        add(tokens);
    }

    /** The tokens that the bucket has now. A debt is negative. */
    public synchronized double available() {
        fill();
        return balance / periodNanos;
    }

    /** The time until the bucket has this many tokens, if nobody takes any. */
    public synchronized Duration timeUntil(double tokens) {
        fill();
        double missing = tokens * periodNanos - balance;
        return missing > 0 ? Duration.ofNanos((long) Math.ceil(missing / rate)) : Duration.ZERO;
    }

    /** Changes the tokens that each period earns from now on. */
    public synchronized void changeRate(double newRate) {
        fill();
        rate = newRate;
    }

    private void fill() {
        long now = nanos.getAsLong();
        // The clock of a simulation can be set back.
        long passed = Math.max(0, now - filledAt);
        filledAt = now;
        balance = Math.min(balance + (double) passed * rate, burst * periodNanos);
    }

    private void add(double tokens) {
        balance = Math.min(balance + tokens * periodNanos, burst * periodNanos);
    }
}
