package io.culver.sieve.delivery;

import java.time.Duration;
import java.util.List;

/**
 * The result of a script: actions in their order, including the implicit keep. If no action stores,
 * redirects or rejects the message, it is discarded.
 *
 * @param seen the ids that {@code duplicate} tested, to be recorded after the actions have
 *     succeeded
 */
public record Outcome(List<Action> actions, List<SeenId> seen) {
    public Outcome {
        actions = List.copyOf(actions);
        seen = List.copyOf(seen);
    }

    /** A tested id, and how long to remember it. RFC 7352 §3 */
    public record SeenId(String id, Duration lifetime) {}
}
