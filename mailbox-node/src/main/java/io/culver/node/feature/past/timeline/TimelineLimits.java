package io.culver.node.feature.past.timeline;

import java.time.Duration;

/** The bounds of the timeline, with their reasons. */
public final class TimelineLimits {
    /** Rows of an account. Beyond that, the smallest are left out. */
    public static final int ROWS = 20_000;

    /** Fewer changes of flags than this are a user who reads mail, and get no row. */
    public static final int FLAGGED = 50;

    /** Other accounts whose shared mailboxes one page includes: each costs a replay. */
    public static final int OWNERS = 10;

    /** Mailboxes that a row names as the present places of its messages. */
    public static final int PLACES = 3;

    /** Devices, and mailboxes, that a page offers as filters. */
    public static final int CHOICES = 200;

    /** How soon after storing a message a program deletes the draft that it replaces. */
    static final Duration DRAFT_TIME = Duration.ofSeconds(30);

    /** Notes or drafts that a program saves at once. */
    static final int VERSIONS = 50;

    /**
     * Reads of their headers in one replay, each of up to 32. Further old versions count as
     * deleted.
     */
    static final int VERSION_READS = 500;

    /** Pairs of device and target whose copies out of one mailbox are remembered. */
    static final int COPIES = 100;

    /** Subjects that a row shows: each is an envelope to read. */
    public static final int SUBJECTS = 3;

    /**
     * Mail that is deleted from Trash later than this was kept there, so that is an accident of its
     * own.
     */
    public static final Duration EMPTIED_WITHIN = Duration.ofDays(1);

    /**
     * A user's latest uploads to one account that can be halves of moves: 200 octets of heap each.
     */
    public static final int ARRIVALS = 50_000;

    /**
     * The latest uploads, and deletions, in which a move within one account is found: 300 octets of
     * heap each.
     */
    public static final int REUPLOADS = 5_000;

    /** Uploads with one size and date that are compared with a deleted message. */
    static final int LOOKALIKES = 200;

    /** Envelopes that one call reads to compare halves of moves. Then size and date must do. */
    static final int COMPARED = 2_000;

    /** What each read counts beside its envelopes. */
    static final int COMPARED_PER_READ = 10;

    /** By how much the clocks of the nodes that commit the halves of a move may differ. */
    static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    private TimelineLimits() {}
}
