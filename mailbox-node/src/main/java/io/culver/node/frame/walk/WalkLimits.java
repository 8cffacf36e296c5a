package io.culver.node.frame.walk;

import java.time.Duration;

/** The bounds of work on all accounts. */
final class WalkLimits {
    /** Up to this many accounts are sorted by name: 30 MB of heap. */
    static final int SORTED = 100_000;

    /** Accounts that may be begun after the oldest unfinished one. An interruption repeats them. */
    static final int AHEAD = 10_000;

    /** Notes of an account that wait for the accounts before it. Then its job waits, too. */
    static final int WAITING_NOTES = 16;

    /** How soon a thread that waits notices the end of its command. */
    static final Duration WAIT = Duration.ofMillis(500);

    /**
     * Ranges of slices for each node: enough to spread them evenly, and to repeat little after an
     * interruption.
     */
    static final int RANGES_PER_NODE = 16;

    private WalkLimits() {}
}
