package io.culver.proto.dialogue;

import java.time.Instant;
import java.util.Comparator;

/**
 * Says until when the dialogues of a target are logged. A later rule for the same target replaces
 * it; one that ends at once switches logging off.
 *
 * @param showsTexts whether the texts of messages and scripts are logged, too
 */
public record DialogueRule(DialogueTarget target, boolean showsTexts, Instant made, Instant end) {

    /** The same in all processes, also for rules of the same millisecond. */
    private static final Comparator<DialogueRule> ORDER =
            Comparator.comparing(DialogueRule::made)
                    .thenComparing(DialogueRule::end, Comparator.reverseOrder())
                    .thenComparing(it -> !it.showsTexts());

    boolean replaces(DialogueRule other) {
        return ORDER.compare(this, other) > 0;
    }

    /** A rule that switches logging off does so in processes whose clocks are behind, too. */
    boolean appliesAt(Instant now) {
        return end.isAfter(made) && end.isAfter(now);
    }
}
