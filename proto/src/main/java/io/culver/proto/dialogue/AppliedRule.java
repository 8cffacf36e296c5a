package io.culver.proto.dialogue;

import java.util.concurrent.atomic.AtomicLong;

/** A rule with the octets that it may still add to this front end's log. Thread-safe. */
final class AppliedRule {

    private final DialogueRule rule;
    private final AtomicLong left = new AtomicLong(DialogueLimits.RULE_OCTETS);

    AppliedRule(DialogueRule rule) {
        this.rule = rule;
    }

    DialogueRule rule() {
        return rule;
    }

    boolean hasRoom() {
        return left.get() > 0;
    }

    /** Counts a line; returns whether it was the last one. */
    boolean isFilledBy(int octets) {
        long before = left.getAndAdd(-octets);
        return before > 0 && before <= octets;
    }

    /** Stops logging, also in the middle of a command. */
    void end() {
        left.set(0);
    }
}
