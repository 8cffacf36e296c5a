package io.culver.standalone.server;

import io.micronaut.context.annotation.Requires;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.endpoint.health.HealthEndpoint;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.management.health.indicator.annotation.Liveness;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.reactivestreams.Publisher;

/**
 * The part of {@code /health/liveness} about virtual threads, which do nearly all work. Micronaut's
 * indicator detects deadlocks of platform threads only.
 */
@Singleton
@Liveness
@Requires(beans = HealthEndpoint.class)
final class VirtualThreadsIndicator implements HealthIndicator {
    private final Duration patience;

    @Inject
    VirtualThreadsIndicator() {
        this(Duration.ofSeconds(5));
    }

    /**
     * @param patience the longest time that a virtual thread may wait until it runs
     */
    VirtualThreadsIndicator(Duration patience) {
        this.patience = patience;
    }

    @Override
    public Publisher<HealthResult> getResult() {
        return Publishers.fromCompletableFuture(
                () -> status().thenApply(it -> HealthResult.builder("virtualThreads", it).build()));
    }

    CompletableFuture<HealthStatus> status() {
        var status = new CompletableFuture<HealthStatus>();
        Thread.startVirtualThread(() -> status.complete(HealthStatus.UP));
        return status.completeOnTimeout(
                HealthStatus.DOWN, patience.toMillis(), TimeUnit.MILLISECONDS);
    }
}
