package io.culver.proto.client;

import io.culver.runtime.TokenBucket;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The pauses and the budget for the retries of all calls of one front end. Thread-safe.
 *
 * <p>Each call adds one to the budget, and each retry of a refused call takes {@link
 * CallLimits#CALLS_PER_RETRY}. So retries add a tenth to a lasting overload.
 */
public final class Backoff {
    private final Consumer<Duration> pause;
    private final RandomGenerator random;
    private final Runnable onRetry;
    private final TokenBucket budget =
            TokenBucket.withoutRate(CallLimits.RETRY_BURST * CallLimits.CALLS_PER_RETRY);

    /**
     * @param pause blocks for the given time
     * @param onRetry runs before each retry
     */
    public Backoff(Consumer<Duration> pause, RandomGenerator random, Runnable onRetry) {
        this.pause = pause;
        this.random = random;
        this.onRetry = onRetry;
    }

    void countCall() {
        budget.giveBack(1);
    }

    /** Takes one retry from the budget; false if it has none. */
    boolean trySpend() {
        return budget.tryTake(CallLimits.CALLS_PER_RETRY);
    }

    /** Pauses for 50 to 150 % of this time, so that calls that failed together return apart. */
    void pauseAbout(Duration time) {
        pause.accept(time.multipliedBy(percent()).dividedBy(100));
    }

    private synchronized int percent() {
        return random.nextInt(50, 151);
    }

    void countRetry() {
        onRetry.run();
    }
}
