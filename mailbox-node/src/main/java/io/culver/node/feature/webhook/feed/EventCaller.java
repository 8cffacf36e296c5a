package io.culver.node.feature.webhook.feed;

import io.culver.node.feature.webhook.domain.EventReceiver;
import java.time.Duration;
import java.util.Optional;

/** Calls the addresses of receivers. Thread-safe. */
public interface EventCaller extends AutoCloseable {
    /**
     * A call that the receiver did not accept.
     *
     * @param reason shown to the receiver's administrators
     * @param retryAfter how long the receiver wants no further call; zero if it has not said so
     */
    record Refusal(String reason, Duration retryAfter) {
        public boolean hasStatus(int status) {
            return reason.equals("status " + status);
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
