package io.culver.mailbox.watch;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The metrics of watched accounts. */
final class WatchMetrics {
    private final Timer lag;

    /**
     * Registers the metrics.
     *
     * @param accounts the current number of watched accounts, of all front ends
     */
    WatchMetrics(MeterRegistry meters, Supplier<Number> accounts) {
        lag = meters.timer("culver_watch_lag_seconds");
        Gauge.builder("culver_watch_subscriptions", accounts).register(meters);
    }

    /** Records the delay of an event that is sent now. */
    void sent(long since) {
        lag.record(System.nanoTime() - since, TimeUnit.NANOSECONDS);
    }
}
