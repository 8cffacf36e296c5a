package io.culver.mailbox.limits;

import java.time.Duration;

/** The bounds of teaching the spam filter, with their reasons. */
public final class SpamLimits {
    /** Accounts whose lessons a node sends at once. Rspamd's controller is one process. */
    public static final int SENDERS = 4;

    /** Lessons after which the position is stored and other accounts go first. */
    public static final int LESSONS_IN_A_TURN = 100;

    /**
     * Accounts that wait in a node's memory. Further ones wait in the store for the next listing.
     */
    public static final int WAITING_ACCOUNTS = 10_000;

    /**
     * Waiting accounts that keep a state of theirs on the heap, which saves reading a checkpoint.
     */
    public static final int BOOKMARKS = 100;

    /** Octets of a message that are read from the store at once. */
    public static final int READ_OCTETS = 1 << 20;

    /** Octets of the filter's answer that are read. */
    public static final int ANSWER_OCTETS = 16 << 10;

    /** Characters of the filter's answer in a log line. */
    public static final int SHOWN_ANSWER = 200;

    /** The pause after a failure. It doubles with each further one. */
    public static final Duration FIRST_PAUSE = Duration.ofMillis(100);

    public static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    /** Time between warnings while the filter is away. */
    public static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(5);

    /** How long a lesson must have failed before its message is suspected to be the cause. */
    public static final Duration SUSPECTED_AFTER = Duration.ofHours(1);

    /** Failures of a suspected lesson, each after another was accepted, until it is skipped. */
    public static final int STRIKES = 10;

    /** Failures of the store after which an account is left to the next listing. */
    public static final int STORE_ATTEMPTS = 5;

    /** Attempts to change a position that others change, too. */
    public static final int LOST_RACES = 20;

    /**
     * Time between two listings of the accounts with a position: 1,024 reads by all nodes together.
     */
    public static final Duration BETWEEN_LISTINGS = Duration.ofMinutes(5);

    /** The same after the nodes have changed, or a listing was not complete. */
    public static final Duration LISTING_SOON = Duration.ofSeconds(20);

    /** How long a node that stops waits until its positions are stored. */
    public static final Duration CLOSING_TIME = Duration.ofSeconds(5);

    private SpamLimits() {}
}
