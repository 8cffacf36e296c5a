package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Tries one access that a {@link Holder} has got. The server's clock stands meanwhile. */
interface Probe {
    Duration PAUSE = Duration.ofMillis(50);

    /**
     * Whether the access works, or does not, as expected.
     *
     * @param deadline as {@link System#nanoTime}
     */
    boolean shows(boolean works, long deadline) throws Exception;

    /** For what is decided at each use. Some attempts use their credential up. */
    static Probe once(Callable<Boolean> attempt) {
        return (works, _) -> attempt.call() == works;
    }

    /** For what other threads end, so that it must be tried until they have. */
    static Probe settling(Callable<Boolean> attempt) {
        return (works, deadline) -> {
            while (attempt.call() != works) {
                if (System.nanoTime() - deadline > 0) {
                    return false;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            return true;
        };
    }

    /** For a command on an open connection. */
    static Probe ofConnection(Callable<Boolean> command) {
        return settling(() -> {
            try {
                return command.call();
            } catch (IOException | UncheckedIOException | AssertionError _) {
                return false; // the server has closed it
            }
        });
    }

    /** Has the server send something in the background. */
    interface Trigger {
        /** Returns what tells whether it has arrived. */
        Callable<Boolean> fire() throws Exception;
    }

    /**
     * No event says that a message was left out. It counts as such once two later ones of another
     * account have arrived.
     */
    static Probe ofMessage(Trigger own, Trigger other) {
        return (works, deadline) -> {
            Callable<Boolean> hasArrived = own.fire();
            if (works) {
                return settling(hasArrived).shows(true, deadline);
            }
            for (int i = 0; i < 2; i++) {
                await(other.fire());
            }
            return !hasArrived.call();
        };
    }

    static void await(Callable<Boolean> hasArrived) throws Exception {
        assertTrue(
                settling(hasArrived)
                        .shows(true, System.nanoTime() + Duration.ofMinutes(1).toNanos()),
                "nothing has arrived");
    }
}
