package io.culver.accounts.limits;

import java.time.Duration;

/** The bounds of accounts and logins, with their reasons. {@link AccountLimit} has the refusals. */
public final class AccountLimits {
    // Names and groups

    /** Aliases of an account: they are in one row, and lists of accounts show them all. */
    public static final int ALIASES = 100;

    /** Account ids of one AccountIds response. */
    public static final int ACCOUNT_IDS_PER_RESPONSE = 1_000;

    /** Attempts to change an account while other nodes change it first. */
    public static final int LOST_RACES = 64;

    /** Accounts that share mailboxes with one user: LIST reads each of them. */
    public static final int SHARING_ACCOUNTS = 1_000;

    /** Groups of a user: LIST looks up the accounts that share mailboxes with each. */
    public static final int GROUPS_OF_USER = 100;

    /** How long a node caches which accounts share mailboxes with everybody. */
    public static final Duration ANYONE_CACHED = Duration.ofSeconds(5);

    // Passwords and other credentials

    /** Longest password that is hashed: the time for it is linear in the length. RFC 8265 §4.1 */
    public static final int PASSWORD_OCTETS = 1_024;

    /** Logins that wait for each hashing thread: five seconds of work. */
    public static final int HASHING_QUEUE = 64;

    /**
     * How long a login waits for a hashing thread before it is refused; below the deadline of its
     * call.
     */
    public static final Duration HASHING_WAIT = Duration.ofSeconds(7);

    /**
     * The iterations of PBKDF2 for SCRAM. Each login costs the client as many: about a tenth of a
     * second on a slow device. RFC 7677 §4
     */
    public static final int SCRAM_ITERATIONS = 15_000;

    /** App passwords of an account: every login reads them all. */
    public static final int APP_PASSWORDS = 50;

    /** Shortest time between two records of an app password's use. */
    public static final Duration USE_RECORDED_EVERY = Duration.ofHours(1);

    /** Largest credential as it is stored: most are hashes and names of a few dozen octets. */
    public static final int CREDENTIAL_OCTETS = 4 * 1024;

    // Logins and sessions

    /** Largest login history as it is stored: most logins take about 100 octets. */
    public static final int LOGINS_OCTETS = 64 * 1024;

    /** Grants that one call renews: each is a small read of the store. */
    public static final int RENEWED_GRANTS = 200;

    /** Time after which a node that has started deletes old keys of grants and ends of sessions. */
    public static final Duration FIRST_CLEANUP = Duration.ofMinutes(5);

    /** Time between two such deletions: the records are kept for days. */
    public static final Duration CLEANUP_INTERVAL = Duration.ofHours(6);

    /** How long a write waits for a node's other writes to its section of the registry. */
    public static final Duration SECTION_WAIT = Duration.ofSeconds(30);

    /** For how long a node may sign grants with a key whose replicas are away. */
    public static final Duration KEY_CHECK = Duration.ofSeconds(30);

    private AccountLimits() {}
}
