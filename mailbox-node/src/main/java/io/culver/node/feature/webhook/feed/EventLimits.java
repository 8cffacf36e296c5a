package io.culver.node.feature.webhook.feed;

import java.time.Duration;

/** The bounds of events and their receivers, with their reasons. */
public final class EventLimits {
    /**
     * Receivers with rows of their own, as version 0.3 added them. Each costs the nodes together
     * 1,032 reads every five minutes.
     */
    public static final int RECEIVERS = 100;

    /** Receivers of one domain, and of all domains. Each is a position in the row of an account. */
    public static final int RECEIVERS_OF_A_DOMAIN = 4;

    /** Characters of a receiver's address. */
    public static final int ADDRESS_LENGTH = 2_000;

    /** Events in one call or line: about 40 KB, and at most 400 KB. */
    public static final int BATCH = 100;

    /** Characters of a sender or subject. */
    public static final int TEXT_LENGTH = 500;

    /** The share of a quota from which an account is nearly full. */
    public static final int NEARLY_FULL_PERCENT = 90;

    /** Calls with events of the log that a node makes to one receiver at once. */
    public static final int SENDERS = 32;

    /** Slices of the positions in alarms, which are rare. It is stored. */
    public static final int ALARM_SLICES = 8;

    /** How long a replaced secret still signs calls. */
    public static final Duration FORMER_KEY_TIME = Duration.ofDays(1);

    /** How long a call may take, from its connection to the status. */
    public static final Duration CALL_TIME = Duration.ofSeconds(20);

    /** The pause after a failed call. Later ones last as long as calls have failed. */
    public static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    public static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    /** Time between two warnings and stored errors of a node while a receiver fails. */
    public static final Duration BETWEEN_ERRORS = Duration.ofMinutes(1);

    /** Characters of the stored error. */
    public static final int ERROR_LENGTH = 200;

    /** How often a node reads the list of receivers. */
    public static final Duration BETWEEN_READS = Duration.ofSeconds(5);

    /** The age from which a commit no longer relies on that list. */
    public static final Duration NOTICE_TIME = Duration.ofSeconds(10);

    /** Time between two searches of the directory for accounts whose name was not recorded. */
    public static final Duration BETWEEN_REPAIRS = Duration.ofMinutes(10);

    /** Open streams of one receiver and share on a node. It needs one, and each costs listings. */
    public static final int STREAMS = 4;

    /** Shares into which a receiver can divide its accounts, and its open streams on a node. */
    public static final int SHARES = 64;

    /** Accounts that a stream reads, or a confirmation stores, at once. */
    public static final int ACCOUNTS_AT_ONCE = 64;

    /** How long a node relies on the receivers of a domain, unless some domain's have changed. */
    public static final Duration DOMAIN_KEPT = Duration.ofMinutes(10);

    /** How long the events of a commit stay in memory. */
    public static final Duration RECENT_TIME = Duration.ofSeconds(10);

    /** Events of commits in a node's memory: about 20 MB. */
    public static final int RECENT_EVENTS = 20_000;

    /** Events that have waited less than this do not count as waiting. */
    public static final Duration USUAL_WAIT = Duration.ofMinutes(1);

    /**
     * Accounts in which a node measures how long the events of a receiver with its own rows wait.
     */
    public static final int SAMPLED_ACCOUNTS = 32;

    /** Time between two listings of a stream, which find the changes of other nodes. */
    public static final Duration STREAM_LISTINGS = Duration.ofSeconds(5);

    /** A stream without events sends an empty line this often. */
    public static final Duration HEARTBEAT = Duration.ofSeconds(15);

    /** Accounts with unconfirmed events at which a stream waits until half of them are left. */
    public static final int UNCONFIRMED_ACCOUNTS = 10_000;

    /** Batches of one account after which a stream lets other accounts go first. */
    public static final int BATCHES_IN_A_ROW = 100;

    /** Batches that a stream reads together: about 1 MB for each account. */
    public static final int BATCHES_OF_A_READ = 20;

    /** Receipts in one confirmation. */
    public static final int RECEIPTS = 1_000;

    /** Waiting accounts at which counting stops. */
    public static final int COUNTED_ACCOUNTS = 100_000;

    private EventLimits() {}
}
