package io.culver.standalone.server;

import io.culver.mailbox.store.Store;
import io.culver.storage.UnreachableStoreException;
import java.time.Duration;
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
    static Store open(Supplier<Store> open) {
        long nextWarning = System.nanoTime();
        while (true) {
            try {
                return open.get();
            } catch (UnreachableStoreException failure) {
                if (System.nanoTime() - nextWarning >= 0) {
                    log.atWarn()
                            .addKeyValue("reason", failure.getMessage())
                            .log("The start waits for the store");
                    nextWarning = System.nanoTime() + BETWEEN_WARNINGS.toNanos();
                }
                LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
                if (Thread.interrupted()) { // cleared, so that what has started can be closed
                    throw failure;
                }
            }
        }
    }
}
