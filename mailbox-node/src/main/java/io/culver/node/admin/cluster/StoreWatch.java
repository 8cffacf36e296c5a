package io.culver.node.admin.cluster;

import io.culver.runtime.Parallel;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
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
    private Optional<Future<Boolean>> running = Optional.empty();
    private Instant asked = Instant.EPOCH;
    private volatile Optional<Instant> awaySince = Optional.empty();

    StoreWatch(BooleanSupplier probe, Executor threads, Clock clock) {
        this.probe = probe;
        this.threads = threads;
        this.clock = clock;
    }

    /** Waits for a new answer. */
    void refresh() {
        Parallel.await(ask());
    }

    /** The last answer. If that is old, the store is asked for the next caller. */
    synchronized Optional<Instant> awaySince() {
        if (Duration.between(asked, clock.instant()).abs().compareTo(FRESH) > 0) {
            var _ = ask();
        }
        return awaySince;
    }

    private synchronized Future<Boolean> ask() {
        if (running.map(Future::isDone).orElse(true)) {
            Instant now = clock.instant();
            asked = now;
            running = Optional.of(Parallel.begin(threads, () -> check(now)));
        }
        return running.orElseThrow();
    }

    private boolean check(Instant time) {
        Future<Boolean> answer = Parallel.begin(threads, probe::getAsBoolean);
        boolean responds = Parallel.endsWithin(answer, PATIENCE) && Parallel.await(answer);
        awaySince = responds ? Optional.empty() : Optional.of(awaySince.orElse(time));
        return responds;
    }
}
