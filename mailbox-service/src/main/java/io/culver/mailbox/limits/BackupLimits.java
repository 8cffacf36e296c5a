package io.culver.mailbox.limits;

import java.time.Duration;

/** The bounds of a cluster's backups and of restoring them, with their reasons. */
public final class BackupLimits {
    /** How long Cassandra keeps the objects of a replaced checkpoint. */
    public static final Duration OBJECT_DELAY = Duration.ofHours(1);

    /**
     * From the beginning of a backup to its last snapshot: less than what is left of {@link
     * #OBJECT_DELAY} if the clocks of two mailbox nodes differ by half an hour.
     */
    public static final Duration SNAPSHOT_TIME = Duration.ofMinutes(25);

    /** How far the clocks of Cassandra's nodes may differ. */
    public static final Duration CASSANDRA_CLOCKS = Duration.ofMinutes(1);

    /**
     * Unused email ids after which an account is taken to have no more contents: four of the
     * largest blocks. A node reserves one only after it has used most of the block before.
     */
    public static final int UNUSED_EMAIL_IDS = 4 * MailboxLimits.RESERVED_EMAIL_IDS;

    /** Accounts that a restore works on concurrently. */
    public static final int ACCOUNTS_AT_ONCE = 32;

    /**
     * How long a restored store sweeps nothing after its adoption: time to place lost legal holds
     * again.
     */
    public static final Duration SWEEPING_PAUSE = Duration.ofDays(7);

    /** How long the command waits for a backup of the embedded store: 10 TB at 20 MB/s. */
    public static final Duration EMBEDDED_COPY = Duration.ofDays(7);

    private BackupLimits() {}
}
