package io.culver.node.frame.access;

import java.time.Duration;

/** The bounds of administrators and of logins to the console. */
public final class AccessLimits {
    /** A login to the console ends after this long without a call. */
    static final Duration IDLE = Duration.ofMinutes(15);

    /** It ends after this long in any case: before the records of ended sessions are deleted. */
    static final Duration LOGIN_AGE = Duration.ofHours(12);

    /** How long a link works, and how long a new login stands in for the password. */
    static final Duration FRESH = Duration.ofMinutes(5);

    /** Of one administrator. */
    static final int NETWORKS = 100;

    /** How often its last call is stored. */
    static final Duration TOUCH = Duration.ofMinutes(1);

    /** Of one account or administrator; a further one ends the one that was idle longest. */
    static final int LOGINS = 10;

    /** Of one administrator, whose row each call reads. */
    static final int DOMAINS = 500;

    /**
     * An administrator, their maker, that one's maker, and so on. Each call reads all their rows.
     */
    static final int CHAIN = 8;

    private AccessLimits() {}
}
