package io.culver.mailbox.limits;

import java.time.Duration;

/** The bounds of the retained past, of restoring and of sweeping, with their reasons. */
public final class RetentionLimits {
    /** Checkpoints that are retained: the more there are, the fewer entries a restore replays. */
    public static final int BASES = 14;

    /** Archives of this size are not merged any more: a quarter of the largest object. */
    public static final long ARCHIVE_OCTETS = 4 << 20;

    /**
     * Above this number of archives, adjacent small ones are merged: every checkpoint lists them
     * all.
     */
    public static final int SMALL_ARCHIVES = 64;

    /** Archives that are merged into one: so an entry is rewritten about twice in all. */
    public static final int MERGED_ARCHIVES = 8;

    /**
     * Archives within an account's retention, above which its clients can only add mail. They have
     * at least 32 GiB of entries, and take about 2 MiB of a root, which may have 16.
     */
    public static final int ARCHIVES = 65_536;

    /** Contents younger than this are never swept, as an APPEND may still be under way. */
    public static final Duration LEAST_AGE = Duration.ofDays(2);

    /** Time between the end of the retention and sweeping: twice what nodes' clocks may differ. */
    public static final Duration SWEEP_DELAY = Duration.ofHours(1);

    /** How long restoring may take. */
    public static final Duration RESTORE_TIME = Duration.ofMinutes(20);

    /** Messages that one log entry restores: with usual flags, about 100 KiB. */
    public static final int RESTORED_AT_ONCE = 2_000;

    /** Messages that one call restores: about 200 octets of heap each. */
    public static final int UNDELETED_MESSAGES = 200_000;

    /** Contents deleted during one checkpoint; the next ones delete the rest. */
    public static final int SWEPT_CONTENTS = 20_000;

    /** How long one checkpoint may delete contents: a node that stops waits for it. */
    public static final Duration SWEEP_TIME = Duration.ofSeconds(5);

    /** Contents deleted in one batch: their metadata is read at once. */
    public static final int SWEPT_AT_ONCE = 500;

    /** The removal of an account stores its position after this many batches. */
    public static final int BATCHES_PER_POSITION = 10;

    /**
     * Unused ids after which a deleted account with a damaged log is taken to have no more
     * contents.
     */
    public static final int UNUSED_EMAIL_IDS = 1 << 20;

    /** Time between the start of a node and its first round of sweeping. */
    public static final Duration SWEEP_START = Duration.ofMinutes(5);

    /**
     * Time between two slices of the directory, the same on all nodes. A cycle takes 5 hours and 41
     * minutes, which does not divide a day: a node that runs at the same hours each day reaches
     * other slices.
     */
    public static final Duration SWEEP_STEP = Duration.ofSeconds(20);

    /** Past slices that a node sweeps when it starts or takes over: those of 20 minutes. */
    public static final int SWEEP_CATCH_UP = 60;

    /**
     * How long a search node has to purge the copy of an index: it is asked in two rounds, and the
     * third deletes the copy.
     */
    public static final Duration COPY_PURGE = Duration.ofHours(10);

    /** Time between two checks whether the files of the embedded store are due for a scrub. */
    public static final Duration SCRUB_CHECK = Duration.ofMinutes(10);

    /** Time after a scrub that has failed, as each attempt reads the whole store. */
    public static final Duration SCRUB_RETRY = Duration.ofHours(12);

    /** How long another node may take to load and sweep an account. */
    public static final Duration SWEEP_CALL = Duration.ofMinutes(2);

    /** Accounts that a node counts before it estimates the size of its share. */
    public static final int SWEEP_SAMPLE = 5_000;

    /** Accounts after which a cycle of sweeping logs its progress. */
    public static final int SWEEP_REPORT = 10_000;

    private RetentionLimits() {}
}
