package io.culver.standalone.server;

import io.culver.mailbox.grpc.SameStore;
import io.culver.mailbox.round.Round;
import io.culver.model.MailException;
import io.culver.runtime.Waits;
import io.culver.standalone.config.ConfigurationException;
import io.culver.storage.Succession;
import java.io.InterruptedIOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a mailbox node from serving beside nodes that use another store, and from serving a store
 * that was replaced or has moved.
 */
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
        Runnable guard = () -> Waits.until(() -> halt(store.awaitConflict()));
        return Thread.ofVirtual().name("store-guard").start(guard)::interrupt;
    }

    /**
     * To be called before anything is written.
     *
     * @throws ConfigurationException if this node must not start
     */
    static void requireCurrent(Succession succession) {
        succession.retireIfMovedAside();
        Optional<String> refusal = succession.check();
        if (refusal.isPresent()) {
            throw new ConfigurationException(refusal.get());
        }
    }

    /** Repeats that check. */
    static Round round(Succession succession) {
        return Round.every(Succession.BETWEEN_CHECKS, "succession", _ -> check(succession))
                .firstAfter(Succession.BETWEEN_CHECKS)
                .urgent();
    }

    private static void check(Succession succession) {
        try {
            succession.check().ifPresent(StoreGuard::halt);
        } catch (MailException _) {
            // The verdict reports a store that fails, and the next pass checks again.
        }
    }

    /** An orderly stop would go on accepting mail during the handover. */
    private static void halt(String reason) {
        log.atError()
                .addKeyValue("reason", reason)
                .log("Node stops, as the nodes use different stores");
        Runtime.getRuntime().halt(1);
    }
}
