package io.culver.standalone.server;

import io.culver.mailbox.grpc.SameStore;
import io.culver.standalone.config.ConfigurationException;
import java.io.InterruptedIOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a mailbox node from serving beside nodes that use another store. */
final class StoreGuard {
    private static final Logger log = LoggerFactory.getLogger(StoreGuard.class);

    private StoreGuard() {}

    /**
     * Checks the nodes that serve now, and goes on checking until the result is closed.
     *
     * @throws ConfigurationException if this node must not start
     */
    static AutoCloseable start(SameStore store) throws InterruptedIOException {
        Optional<String> conflict;
        try {
            conflict = store.conflictAtStart();
        } catch (InterruptedException _) {
            throw new InterruptedIOException("the start was interrupted");
        }
        if (conflict.isPresent()) {
            throw new ConfigurationException(conflict.get());
        }
        return Thread.ofVirtual().name("store-guard").start(() -> guard(store))::interrupt;
    }

    /** Halts, because an orderly stop would go on accepting mail during the handover. */
    private static void guard(SameStore store) {
        try {
            String conflict = store.awaitConflict();
            log.atError()
                    .addKeyValue("reason", conflict)
                    .log("Node stops, as the nodes use different stores");
            Runtime.getRuntime().halt(1);
        } catch (InterruptedException _) {
            // The node is stopping.
        }
    }
}
