package io.culver.standalone.server;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.TokenBucket;
import io.culver.storage.UnreachableStoreException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a store as soon as it answers, because Culver and Cassandra can be started in any order.
 */
final class StoreWait {
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(2);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);
    private static final Logger log = LoggerFactory.getLogger(StoreWait.class);

    private StoreWait() {}

    /**
     * Fails at once for reasons that do not pass by themselves, and if the thread is interrupted.
     */
    static <T> T open(Supplier<T> open) {
        var warnings = TokenBucket.oncePer(BETWEEN_WARNINGS, System::nanoTime);
        while (true) {
            try {
                return open.get();
            } catch (UnreachableStoreException failure) {
                if (warnings.tryTake(1)) {
                    log.atWarn()
                            .addKeyValue("reason", failure.getMessage())
                            .log("The start waits for the store");
                }
                LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
                if (Thread.interrupted()) { // cleared, so that what has started can be closed
                    throw failure;
                }
            }
        }
    }

    /**
     * Creates something that reads an open store, and repeats that while the store is unavailable.
     *
     * @param meters loses the gauges of a failed attempt, which would hide those of the next one
     */
    static <T> T read(MeterRegistry meters, Supplier<T> create) {
        return open(() -> {
            Set<Meter> before = Set.copyOf(meters.getMeters());
            try {
                return create.get();
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.UNAVAILABLE);
                meters.getMeters().stream()
                        .filter(it -> it instanceof Gauge || it instanceof FunctionCounter)
                        .filter(it -> !before.contains(it))
                        .forEach(meters::remove);
                throw new UnreachableStoreException(String.valueOf(failure.getMessage()), failure);
            }
        });
    }
}
