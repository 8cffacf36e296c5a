package io.culver.node.feature.past.history;

import java.time.Duration;

/** The bounds of finding and undoing what happened to mail, with their reasons. */
public final class PastLimits {
    /** Changes of one device in one mailbox are one row, unless it pauses for longer. */
    public static final Duration LOSS_PAUSE = Duration.ofMinutes(5);

    /** Lost messages that one call keeps in memory: 50 to 100 octets of heap each. */
    public static final int LOST_MESSAGES = 2_000_000;

    /** What each deletion counts beside its messages, for the arrays that hold them. */
    public static final int MESSAGES_PER_DELETION = 10;

    /** Messages, copies and mailboxes that one undo follows: about 300 octets of heap each. */
    public static final int UNDONE_MESSAGES = 200_000;

    /** Devices in the list of who changed what; programs choose their own names. */
    public static final int DEVICES = 200;

    /** The latest sessions that are listed for a device. */
    public static final int SESSIONS = 20;

    /**
     * The newest messages that are searched for a Message-ID or a subject, as each costs a read.
     */
    public static final int SEARCHED_MESSAGES = 200_000;

    /** Messages with one Message-ID whose story is returned. */
    public static final int STORIES = 20;

    /** The latest events that a story has. */
    public static final int STORY_EVENTS = 1_000;

    /** Accounts whose position in the history is kept for the next page. */
    public static final int BOOKMARKS = 16;

    /** Matches that a search for a sender or subject returns. */
    public static final int FOUND_MESSAGES = 100;

    /** Messages that a preview shows. */
    public static final int EXAMPLES = 10;

    /** Calls of a node that read the past at once: each has a state of its account in memory. */
    public static final int REPLAYS = 4;

    /** Those of one account, which must leave turns to others. */
    public static final int REPLAYS_OF_ACCOUNT = 2;

    /** How long a further call waits for its turn. */
    public static final Duration REPLAY_WAIT = Duration.ofSeconds(20);

    private PastLimits() {}
}
