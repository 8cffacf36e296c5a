package io.culver.storage.cassandra;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A circuit breaker. If all answers take seconds, a change would outlast its caller's deadline and
 * have an unknown outcome. Then no statements are sent until a probe is answered in time.
 * Thread-safe.
 */
final class SlowCluster {
    /** Two answers that take this long nearly use up the deadline of a call. */
    static final Duration SLOW = Duration.ofSeconds(4);

    /** How long statements wait for a probe, and the time between probes. */
    static final Duration PROBE = Duration.ofSeconds(2);

    private final LongSupplier nanos;
    private final Supplier<CompletionStage<?>> sendProbe;
    private volatile long timelyAt;
    private volatile boolean isSlow;
    private long probedAt;
    private CompletableFuture<?> probe = CompletableFuture.completedFuture(true);

    /**
     * @param sendProbe sends a small read
     */
    SlowCluster(LongSupplier nanos, Supplier<CompletionStage<?>> sendProbe) {
        this.nanos = nanos;
        this.sendProbe = sendProbe;
        timelyAt = nanos.getAsLong();
    }

    /** Times the answer to a statement that was just sent. */
    <T> CompletionStage<T> timed(CompletionStage<T> answer) {
        long sent = nanos.getAsLong();
        return answer.whenComplete((_, _) -> answered(sent));
    }

    private void answered(long sent) {
        long now = nanos.getAsLong();
        if (now - sent < SLOW.toNanos()) {
            timelyAt = now;
            isSlow = false;
        } else if (now - timelyAt > PROBE.toNanos()) {
            isSlow = true;
        }
    }

    /** Whether a statement may be sent. While the cluster is slow, this waits for a probe. */
    boolean allows() {
        if (isSlow) {
            Probe current = currentProbe();
            try {
                var _ = current.answer.get(current.nanosLeft, TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException _) {
                // The time of the answer decides, whatever the answer is.
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        return !isSlow;
    }

    private record Probe(CompletableFuture<?> answer, long nanosLeft) {}

    private synchronized Probe currentProbe() {
        long now = nanos.getAsLong();
        if (probe.isDone() || now - probedAt >= PROBE.toNanos()) {
            probedAt = now;
            probe = timed(sendProbe.get()).toCompletableFuture();
        }
        return new Probe(probe, probedAt + PROBE.toNanos() - now);
    }
}
