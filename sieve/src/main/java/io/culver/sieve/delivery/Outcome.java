package io.culver.sieve.delivery;

import io.culver.model.MailboxName;
import io.culver.model.RawText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of the scripts for one message: actions in their order, including the implicit keep.
 * If no action stores, redirects or rejects the message, it is discarded.
 *
 * @param global those of the actions that a script for all users has chosen
 * @param seen the ids that {@code duplicate} tested, to be recorded after the actions have
 *     succeeded
 * @param failure of the script that ran last. The actions are then those of the scripts before it,
 *     and keep the message
 * @param edits absent if the user's script has not changed the header
 */
public record Outcome(
        List<Action> actions,
        Set<Action> global,
        List<SeenId> seen,
        Optional<Failure> failure,
        Optional<Edits> edits) {
    public Outcome {
        actions = List.copyOf(actions);
        global = Set.copyOf(global);
        seen = List.copyOf(seen);
    }

    /** Whether the message is only kept in this mailbox, as it would be without any script. */
    public boolean isPlainKeep(MailboxName mailbox) {
        return actions.equals(List.of(Action.Store.unchanged(mailbox)))
                && seen.isEmpty()
                && failure.isEmpty();
    }

    /** A tested id, and how long to remember it. RFC 7352 §3 */
    public record SeenId(String id, Duration lifetime) {}

    /**
     * A script has an error, or has exceeded a limit.
     *
     * @param globalScript the name of a script for all users; empty for the user's own
     */
    public record Failure(Optional<String> globalScript, RuntimeException cause) {}

    /**
     * The header before and after the user's own script.
     *
     * @param before absent if it was the message's own
     */
    public record Edits(Optional<RawText> before, RawText after) {}
}
