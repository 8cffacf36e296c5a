package io.culver.perf.scale;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * Storms with a checker of all responses. The module {@code faults}, which depends on this one,
 * provides them as a service.
 */
public interface Storms {
    /** The accounts that must exist before a storm. */
    List<String> users();

    /**
     * Begins a storm.
     *
     * @param push the time within which a session in IDLE must learn of a change
     */
    Running begin(List<InetSocketAddress> frontEnds, String password, Duration push);

    /** A storm that goes on until it is ended. */
    interface Running {
        /** The commands that were answered OK so far. */
        long acknowledged();

        /** Begins no further operations. */
        void stop();

        /** Waits for the final phase after {@link #stop}, and checks all responses. */
        Result check() throws InterruptedException;
    }

    /**
     * What the checker found.
     *
     * @param refused commands that should have been answered OK
     * @param details the storm's report
     */
    record Result(int violations, long refused, String details) {}
}
