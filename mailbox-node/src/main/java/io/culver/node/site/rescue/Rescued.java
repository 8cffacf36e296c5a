package io.culver.node.site.rescue;

import java.util.List;
import java.util.Optional;

/**
 * What a rescue has done for one account or record, or would do.
 *
 * @param messages that only the former primary had
 * @param renumbered messages that it had expunged or moved, and that get a new UID
 * @param lost other changes, which the operator may want to repeat
 * @param failure why it is not rescued
 * @param copied whether only the former primary had the account
 */
public record Rescued(
        String name,
        long messages,
        long renumbered,
        List<String> lost,
        Optional<String> failure,
        boolean copied) {
    Rescued(
            String name,
            long messages,
            long renumbered,
            List<String> lost,
            Optional<String> failure) {
        this(name, messages, renumbered, lost, failure, false);
    }

    boolean isNothing() {
        return messages == 0 && renumbered == 0 && lost.isEmpty() && failure.isEmpty() && !copied;
    }
}
