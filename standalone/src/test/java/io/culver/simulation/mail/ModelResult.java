package io.culver.simulation.mail;

import java.util.List;

/**
 * The result of an intent in the model.
 *
 * @param uids the UIDs of new messages, or of the messages copied
 * @param copies the UIDs of the copies in the target
 * @param modified the messages that a conditional STORE skips
 */
record ModelResult(
        Kind kind, long mailbox, List<Long> uids, List<Long> copies, List<Long> modified) {
    enum Kind {
        CHANGED,
        SAME,
        REFUSED
    }

    static ModelResult refused() {
        return new ModelResult(Kind.REFUSED, 0, List.of(), List.of(), List.of());
    }

    static ModelResult of(boolean isChange) {
        Kind kind = isChange ? Kind.CHANGED : Kind.SAME;
        return new ModelResult(kind, 0, List.of(), List.of(), List.of());
    }
}
