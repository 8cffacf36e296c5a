package io.culver.node.feature.webhook.feed;

import io.culver.node.feature.webhook.domain.EventReceiver;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** Calls the addresses of receivers. Thread-safe. */
public interface EventCaller extends AutoCloseable {
    /**
     * A call that the receiver did not accept.
     *
     * @param reason shown to the receiver's administrators
     * @param status of the HTTP response, if there was one
     * @param retryAfter how long the receiver wants no further call; zero if it has not said so
     */
    record Refusal(String reason, OptionalInt status, Duration retryAfter) {
        /** A call that got no response. */
        public static Refusal of(String reason) {
            return new Refusal(reason, OptionalInt.empty(), Duration.ZERO);
        }

        public static Refusal ofStatus(int status, Duration retryAfter) {
            String hint = status / 100 == 3 ? "; redirects are not followed" : "";
            return new Refusal("status " + status + hint, OptionalInt.of(status), retryAfter);
        }

        public boolean hasStatus(int code) {
            return status.equals(OptionalInt.of(code));
        }
    }

    /**
     * Sends a batch. The result is absent if the receiver has accepted it.
     *
     * @throws java.util.concurrent.CancellationException once this is closed
     */
    Optional<Refusal> call(EventReceiver receiver, EventBatch batch);

    /** Ends the calls that are under way. */
    @Override
    void close();
}
