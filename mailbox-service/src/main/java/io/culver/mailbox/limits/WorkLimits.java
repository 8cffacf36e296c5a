package io.culver.mailbox.limits;

import java.time.Duration;

/** How much work a node accepts, and how much of it one account gets. */
public final class WorkLimits {
    /** Calls at work for each core: most of them wait for the store. */
    public static final int SLOTS_PER_CORE = 32;

    /** Places of the smallest node. One account may have half, which fill a commit. */
    public static final int LEAST_SLOTS = 2 * MailboxLimits.COMMIT_ENTRIES;

    /** Calls that may wait for each slot, or for each slot of an account's share. */
    public static final int WAITING_PER_SLOT = 16;

    /** New commands are refused if they would wait longer than this for a slot. */
    public static final Duration QUEUE = Duration.ofSeconds(2);

    /** An accepted call is refused after this wait, well before its caller's deadline. */
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Background work goes after all commands that arrive up to this much later. */
    public static final Duration BACKGROUND_DELAY = Duration.ofSeconds(2);

    /** Steps for which a call keeps its position. Later ones of a long stream queue anew. */
    public static final int FIRST_STEPS = 4;

    /** The cores of a node that earn an account one second of reading each second. */
    public static final int CORES_PER_READER = 8;

    /** Reading that an account can save up. */
    public static final Duration READING_BURST = Duration.ofSeconds(1);

    /** The longest time for which an account pays off reading, and so the pause between steps. */
    public static final Duration READING_DEBT = Duration.ofSeconds(2);

    /** The least that a step of reading costs. */
    public static final Duration READING_STEP = Duration.ofMillis(1);

    /** What each octet of a response costs the store and the front end: 32 MB take a second. */
    public static final Duration READING_OCTET = Duration.ofNanos(30);

    /** Budgets apply for this long after a command of an account that is within its own. */
    public static final Duration OTHERS_ACTIVE = Duration.ofSeconds(1);

    /** What a download holds while its caller does not read: the chunks ahead, and a response. */
    public static final int WAITING_DOWNLOAD =
            MailboxLimits.BEGINNINGS_OCTETS + 2 * MailboxLimits.CHUNK_OCTETS;

    /** Uploads up to this size need no lease. */
    public static final int SMALL_UPLOAD = 64 * 1024;

    /** What a larger one holds between its pieces: a chunk, and what the parser keeps. */
    public static final int UPLOAD = 2 * MailboxLimits.CHUNK_OCTETS;

    private WorkLimits() {}
}
