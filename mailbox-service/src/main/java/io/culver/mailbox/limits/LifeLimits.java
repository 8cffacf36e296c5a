package io.culver.mailbox.limits;

import java.time.Duration;
import java.time.Instant;

/** How far a new life of an account skips. ADR 0067 has the reasons. */
public final class LifeLimits {
    /** The time at which the clock's numbers are zero. They stay below 2^53 for 278 years. */
    public static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    /** Entries, email ids or mailbox ids that no account uses in a millisecond. */
    public static final long NUMBERS_PER_MILLISECOND = 1024;

    /** Skipped in any case, for clocks that differ. */
    public static final long NUMBERS = 1 << 24;

    /**
     * While an account's last entry lies in the future, its numbers advance by the clock's position
     * in this period. So only two lives that begin exactly this far apart are the same.
     */
    public static final Duration CYCLE = Duration.ofDays(30);

    /** By how much a new UIDVALIDITY exceeds the time: each new mailbox takes one value. */
    public static final long UID_VALIDITIES = 100_000;

    /**
     * UIDs that a forced promotion skips at least. They stay below 2^31, where some programs fail.
     */
    public static final long UIDS = 1_000_000;

    /** Entries, email ids or mailbox ids that no account uses in each second between two gaps. */
    public static final long NUMBERS_PER_SECOND = 1024;

    /**
     * A mailbox that is further above the others, as after an import, does not raise their UIDs.
     */
    public static final long DISTANT_UIDS = 10_000_000;

    /** Such mailboxes of an account. They must fit into one annotation. */
    public static final int OWN_FLOORS = 32;

    /**
     * Beyond this many lives, a resync only renews UIDVALIDITY. Each takes 40 octets of a root.
     * Those after gaps in the heartbeat do not count.
     */
    public static final int LIVES = 100;

    /** Attempts to begin a life while others change the account. */
    public static final int ATTEMPTS = 5;

    /** Accounts that are in memory together while all begin a life. */
    public static final int ACCOUNTS_AT_ONCE = 8;

    /** Up to this many accounts of an embedded store begin their lives before the server starts. */
    public static final int RENEWED_AT_START = 100;

    /** Accounts of a restored store that a node remembers as renewed. Others cost two reads. */
    public static final int KNOWN_RENEWALS = 100_000;

    private LifeLimits() {}
}
