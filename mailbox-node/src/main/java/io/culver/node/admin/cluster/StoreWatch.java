package io.culver.node.admin.cluster;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Knows since when the store has not answered. Asks it only on demand, and once at a time.
 * Thread-safe.
 */
final class StoreWatch {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration FRESH = Duration.ofSeconds(5);

    private final BooleanSupplier probe;
    private final Executor threads;
    private final Clock clock;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(true);
    private Instant asked = Instant.EPOCH;
    private volatile Optional<Instant> awaySince = Optional.empty();

    StoreWatch(BooleanSupplier probe, Executor threads, Clock clock) {
        this.probe = probe;
        this.threads = threads;
        this.clock = clock;
    }

    /** Waits for a new answer. */
    void refresh() {
        ask().join();
    }

    /** The last answer. If that is old, the store is asked for the next caller. */
    synchronized Optional<Instant> awaySince() {
        if (Duration.between(asked, clock.instant()).abs().compareTo(FRESH) > 0) {
            var _ = ask();
        }
        return awaySince;
    }

    private synchronized CompletableFuture<?> ask() {
        if (running.isDone()) {
            Instant now = clock.instant();
            asked = now;
            running =
                    CompletableFuture.supplyAsync(probe::getAsBoolean, threads)
                            .completeOnTimeout(false, PATIENCE.toSeconds(), TimeUnit.SECONDS)
                            .thenAccept(it -> note(it, now));
        }
        return running;
    }

    private void note(boolean responds, Instant time) {
        awaySince = responds ? Optional.empty() : Optional.of(awaySince.orElse(time));
    }
}
