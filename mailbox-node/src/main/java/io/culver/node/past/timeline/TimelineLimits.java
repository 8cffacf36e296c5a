package io.culver.node.past.timeline;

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

    /** Pairs of device and target whose copies out of one mailbox are remembered. */
    static final int COPIES = 100;

    private TimelineLimits() {}
}
