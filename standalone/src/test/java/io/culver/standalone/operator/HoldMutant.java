package io.culver.standalone.operator;

import static io.culver.standalone.operator.Mutation.answering;
import static io.culver.standalone.operator.Mutation.omitting;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Culver without one of its rules for legal holds, and how {@link HoldSimulation} notices that. */
enum HoldMutant {
    SWEEPS(
            Story.EXPUNGE,
            Officers.LOST,
            unguarded(),
            answering("mailbox.owner.Sweeper", "sweep", "keeps", false)),
    DROPS_THE_PAST(
            Story.DESTROY,
            Officers.LOST,
            unguarded(),
            answering("mailbox.owner.CheckpointInstaller", "installWithoutPast", "keeps", false)),
    DELETES_NOW(
            Story.DESTROY,
            Officers.LOST,
            omitting("mailbox.owner.GuardedDeleter", "deleteAll", "require")),
    REMOVES_DELETED_ACCOUNTS(
            Story.DELETE,
            Officers.LOST,
            unguarded(),
            answering("mailbox.upkeep.AccountRemoval", "removeClaimed", "keeps", false)),
    UNPACKS_OVER_A_HOLD(Story.UNPACK, Officers.LOST, unguarded()),
    MOVES_WITHOUT_THE_HOLD(
            Story.MOVE,
            Officers.LOST,
            answering(
                    "node.feature.transfer.move.AccountReader",
                    "readToTheEnd",
                    "read",
                    Optional.class,
                    "empty")),
    SWEEPS_A_RESTORED_COPY(
            Story.RESTORE,
            Officers.LOST,
            answering("mailbox.peer.StoreCopy", "mayLackHolds", "since", Optional.class, "empty")),
    SWEEPS_AT_THE_ADOPTION(
            Story.RESTORE,
            Officers.LOST,
            answering("mailbox.peer.StoreCopy", "mayLackHolds", "end", Optional.class, "empty")),
    HOLDS_A_FOLLOWING_ACCOUNT(
            Story.FOLLOW,
            Officers.LOST,
            unguarded(),
            omitting("node.feature.hold.Placing", "place", "requirePlaceable")),
    KEEPS_THE_OLD_KEY(
            Story.BUCKET,
            Officers.LOST,
            omitting("node.feature.bucket.move.MoveRounds", "move", "visitDeletedIfDue")),
    COLLECTS_OBJECTS(
            Story.BUCKET,
            Officers.LOST,
            omitting("node.feature.bucket.move.Collector$Listing", "named", "forEachLabel")),
    SHOWS_THE_KEPT_PAST(
            Story.EXPUNGE,
            "a hold shows",
            answering("mailbox.owner.Sweeper", "hide", "isAfter", false)),
    SHOWS_AN_ERASED_ACCOUNT(
            Story.DELETE,
            "a hold shows",
            omitting("mailbox.upkeep.AccountRemoval", "removeClaimed", "hide")),
    SHOWS_A_REFUSAL(
            Story.DESTROY,
            "a hold shows",
            answering("mailbox.upkeep.AccountLogLifecycle", "deleteContents", "keeps", false)),
    ENDS_A_HOLD_AT_ONCE(
            Story.EXPUNGE,
            Officers.LOST,
            answering("node.feature.hold.Releases", "counted", "isOver", true)),
    NEVER_ENDS_A_HOLD(
            Story.DELETE,
            "the stores differ",
            omitting("node.feature.hold.HoldTopic", "countReleases", "count")),
    SEARCHES_NO_TEXT(
            Story.SEARCH,
            "a search differs",
            answering("node.feature.hold.evidence.Match", "of", "matches", false)),
    ACCEPTS_OWN_APPROVALS(
            Story.SEARCH,
            "two eyes suffice",
            answering("node.feature.hold.Approvals", "approve", "disjoint", true)),
    ACCEPTS_OTHER_REQUESTS(
            Story.SEARCH,
            "two eyes suffice",
            answering("node.feature.hold.Approvals", "approved", "isSameAs", true)),
    ACCEPTS_OLD_APPROVALS(
            Story.EXPUNGE,
            "two eyes suffice",
            answering("node.feature.hold.Approvals", "isValid", "isBefore", true));

    /** Short lists of steps, which Culver itself passes. */
    enum Story {
        EXPUNGE("EXPUNGE HOLD EXPIRE OUTWAIT_RETENTION RELEASE WAIT"),
        DESTROY("EXPUNGE HOLD DROP_PAST DELETE_NOW"),
        DELETE("DELIVER SHARE DELETE HOLD OUTWAIT_RETENTION"),
        UNPACK("PACK DELIVER HOLD UNPACK"),
        MOVE("EXPUNGE HOLD MOVE MOVE"),
        RESTORE("EXPUNGE BACK_UP HOLD RESTORE"),
        FOLLOW("FOLLOW"),
        BUCKET("DELIVER TO_BUCKET HOLD DELETE_NOW ROTATE_KEY"),
        SEARCH("DELIVER DELIVER EXPUNGE HOLD SEARCH");

        private final String steps;

        Story(String steps) {
            this.steps = steps;
        }

        List<Step> steps() {
            return Stream.of(steps.split(" ", -1)).map(Step::valueOf).toList();
        }
    }

    final Story story;

    /** The beginning of the simulation's complaint. */
    final String complaint;

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes the list or its records
    final List<Mutation> mutations;

    HoldMutant(Story story, String complaint, Mutation... mutations) {
        this.story = story;
        this.complaint = complaint;
        this.mutations = List.of(mutations);
    }

    /** Most rules are checked a second time as something is deleted. */
    private static Mutation unguarded() {
        return answering("mailbox.owner.DeletionGuard", "require", "forbidsRemoval", false);
    }
}
