package io.culver.node.feature.spam;

import java.time.Duration;

/** The bounds of teaching the spam filter, with their reasons. */
public final class SpamLimits {
    /** Accounts whose lessons a node sends at once. Rspamd's controller is one process. */
    public static final int SENDERS = 4;

    /** Lessons after which the position is stored and other accounts go first. */
    public static final int LESSONS_IN_A_TURN = 100;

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

    private SpamLimits() {}
}
