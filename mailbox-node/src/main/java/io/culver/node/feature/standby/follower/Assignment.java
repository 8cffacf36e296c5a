package io.culver.node.feature.standby.follower;

import io.culver.node.feature.standby.link.RecordKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A batch of accounts and records that a pass gives to one node. Nodes send it to each other as
 * JSON.
 *
 * @param room for each part, how many more of them may be left out
 * @param begun the time of completeness that the pass is about to reach
 * @param holdsOthersUp whether there is a time of completeness, which waits for the pass
 */
public record Assignment(
        List<Item> items, List<Integer> room, Instant begun, boolean holdsOthersUp) {
    /**
     * One account or record.
     *
     * @param withRecord whether more than its log has changed
     * @param complete the time of its part
     */
    public record Item(
            RecordKey key, boolean withRecord, boolean isLeftOut, Optional<Instant> complete) {}

    /** How a turn has ended. */
    public enum Ending {
        COMPLETE,
        LEFT_OUT,
        /** It is neither complete nor left out, so the time of its part must not advance. */
        BEHIND
    }

    /**
     * The outcome of one item.
     *
     * @param reached the end of the primary's log, or zero for a record; absent if the change must
     *     stay listed
     */
    public record Outcome(RecordKey key, Ending ending, Optional<Long> reached) {
        static Outcome unconfirmed(RecordKey key, Ending ending) {
            return new Outcome(key, ending, Optional.empty());
        }
    }

    /** The outcomes of all items. */
    public record Result(List<Outcome> outcomes) {}
}
