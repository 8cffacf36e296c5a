package io.culver.proto.dialogue;

import java.time.Duration;

/** The bounds of logged dialogues. */
public final class DialogueLimits {

    /** How long a rule may last: one that is forgotten must not keep logging. */
    public static final Duration LONGEST = Duration.ofDays(1);

    /** Rules that apply at the same time. Each command of each client is compared with them. */
    public static final int RULES = 100;

    /** Octets that one rule may add to the log of one front end. */
    static final long RULE_OCTETS = 50_000_000;

    /** Octets that a line counts for its time, level and context. */
    static final int LINE_OVERHEAD = 400;

    /** Octets of a command or response that are logged. */
    public static final int LINE = 2_000;

    /** Lines of one message or script that are logged. */
    static final int TEXT_LINES = 500;

    /** Octets that a connection holds until its account is known: those of a usual login. */
    static final int HELD = 4_000;

    private DialogueLimits() {}
}
