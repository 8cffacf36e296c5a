package io.culver.node.feature.standby.link;

import java.time.Duration;

/** The bounds and times of a pair of sites. */
public final class SiteLimits {
    /**
     * The parts that have passes and times of their own. All nodes fetch for each. It is stored.
     */
    public static final int PARTS = 32;

    /** How often a node reads the role, and a promoted site calls the former primary. */
    public static final Duration BETWEEN_READS = Duration.ofSeconds(5);

    /** A change reads the role itself if it is older than this. */
    public static final Duration ROLE_KEPT = Duration.ofSeconds(10);

    /**
     * How long a primary that starts waits to hear from its standby, which may have been promoted.
     */
    public static final Duration START_WAIT = Duration.ofSeconds(15);

    /** Changes that one node takes on in a pass: about 60 MB of heap. */
    public static final int CHANGES = 200_000;

    /** Above this many changes in a pass, the comparison adds no more. */
    public static final int BACKLOG = 10_000;

    /** Keys or contents in one call. */
    public static final int PER_CALL = 1_000;

    /** Accounts that a node works on at the same time. Most wait for the link. */
    public static final int AT_ONCE = 64;

    /** States that a primary has in memory for copies. */
    public static final int SNAPSHOTS = 4;

    /** Accounts that one call fetches. */
    public static final int BATCH = 128;

    /** Accounts that a node has requested and not yet written. */
    public static final int UNDER_WAY = 4 * BATCH;

    /**
     * Entries and contents that such a call brings, for each account on average: 64 MiB under way.
     */
    public static final int BROUGHT_OCTETS = 128 << 10;

    /** The contents of one account that such a call brings. More need a call of their own. */
    public static final int BROUGHT_CONTENTS = 256 << 10;

    /** After this time, a pass leaves an account out, and no longer waits for its turn. */
    public static final Duration TURN = Duration.ofSeconds(3);

    /** Messages up to which an account's size is not what makes its turn long. */
    public static final int SMALL_ACCOUNT = 10_000;

    /**
     * Turns that continue on a node after their passes. Further ones stop after their next message.
     */
    public static final int DETACHED = 32;

    /** After this time, such a turn stores its progress. A later pass resumes it. */
    public static final Duration DETACHED_TURN = Duration.ofMinutes(1);

    /** Accounts and records with a lasting trouble that one pass tries again. */
    public static final int RETRIED = 32;

    /**
     * Accounts and records that one part may leave out. With more, its time of completeness does
     * not advance.
     */
    public static final int LEFT_OUT = 1_000;

    /** Missing contents of an account beyond which its log is not followed. */
    public static final int MISSING = 100;

    /** Passes in a row whose confirmation may still arrive. */
    public static final int UNCONFIRMED = 8;

    /** By how much the clocks of the sites may differ. */
    public static final Duration CLOCKS = Duration.ofMinutes(30);

    /** The lag up to which a planned switch may begin, and how long its last pass may take. */
    public static final Duration SWITCH_LAG = Duration.ofMinutes(1);

    /** How long a promoted site keeps the history that it had as a standby. */
    public static final Duration HISTORY_AFTER_PROMOTION = Duration.ofDays(7);

    /** How often a standby moves the positions of receivers up to those of its primary. */
    public static final Duration RECEIVERS = Duration.ofMinutes(5);

    /** Former primaries that a site remembers. It first forgets those whose rescue has ended. */
    public static final int FORMER_PRIMARIES = 64;

    /** How long {@code hold add} waits for the standby. */
    public static final Duration HOLD_WAIT = Duration.ofSeconds(10);

    /** How often a site counts the days for which it still obeys released legal holds. */
    public static final Duration BETWEEN_COUNTS = Duration.ofHours(4);

    /** Attempts at a change that others overtake. */
    public static final int ATTEMPTS = 10;

    private SiteLimits() {}
}
