package io.culver.node.feature.standby;

/** Rules that look simpler than those of ADR 0075. The simulation must find each. */
enum WeakerRule {
    NONE,
    /** A commit does not read the role again after its position. */
    ROLE_BEFORE_POSITION,
    /** A demotion appends nothing. */
    NO_FENCE,
    /** Instead, logs refuse commits until the site follows. */
    FENCE_BY_STATUS,
    /** A position is deleted whenever the standby has the head. */
    POSITION_DELETED_AT_HEAD,
    NO_SKIP,
    /** Programs are shown mod-sequences without the gap, and no new ones on old messages. */
    NO_GAP_IN_MOD_SEQUENCES,
    /** Programs are shown the gap, but no new mod-sequences on old messages. */
    NO_RESTAMP,
    /** A site that has missed a term skips as any other. */
    MISSED_TERM_AS_USUAL,
    /** A repeated rescue knows only the messages that the account has now. */
    RESCUE_WITHOUT_RECORD,
    /** A rescue compares deliveries with their trace fields. */
    RESCUE_BY_ALL_OCTETS,
    /** A rescue takes it that a moved message is here. */
    RESCUE_WITHOUT_MOVES,
    /** A rescue takes this site's rights for those of the former primary. */
    RESCUE_BY_OWN_RIGHTS,
    /** The same for groups. */
    RESCUE_BY_OWN_GROUPS
}
