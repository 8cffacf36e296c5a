package io.culver.accounts.limits;

import java.time.Duration;

/** The bounds of login histories, with their reasons. */
public final class LoginHistoryLimits {
    /** Age from which logins are dropped when the next login is added to the history. */
    public static final Duration LOGINS_KEPT = Duration.ofDays(90);

    /** Entries for successful logins in the history of an account: about 100 octets each. */
    public static final int PAST_LOGINS = 100;

    /** Entries for failed logins: they must not displace the successful ones. */
    public static final int PAST_FAILURES = 50;

    /** Alarms in the history of an account: about 30 octets each. They age like logins. */
    public static final int PAST_ALARMS = 100;

    /** Logins that are alike are one entry for this long. */
    public static final Duration LOGINS_MERGED = Duration.ofDays(1);

    /** How long repeated logins are counted in memory before they are written. */
    public static final Duration LOGINS_COUNTED = Duration.ofDays(1);

    /** The same for failures, which must be stored soon: alarms count them. */
    public static final Duration FAILURES_COUNTED = Duration.ofHours(1);

    /** The heap of a client whose repeated logins or failures are counted. */
    public static final int COUNTED_OCTETS = 500;

    /**
     * Failed logins from unknown networks within a day: with this many, a login from a new network
     * raises an alarm.
     */
    public static final int ALARMING_GUESSES = 20;

    /** Characters of the name of a client's program that are recorded. */
    public static final int PROGRAM_LENGTH = 100;

    /** Logins that wait to be recorded; further ones are not recorded. */
    public static final int RECORDED_LOGINS_QUEUE = 10_000;

    /** How long a stopping node waits for logins to be recorded. */
    public static final Duration RECORDING_TIME = Duration.ofSeconds(5);

    private LoginHistoryLimits() {}
}
