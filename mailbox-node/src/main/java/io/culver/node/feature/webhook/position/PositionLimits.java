package io.culver.node.feature.webhook.position;

import java.time.Duration;

/** The bounds of shared positions. */
final class PositionLimits {
    /** Entries that a busy account can append with one write of its positions. */
    static final int COVERED_ENTRIES = 64;

    /** How long a node uses its cover. */
    static final Duration COVER_TIME = Duration.ofSeconds(30);

    /** A row is stored and closed once it was unused for a whole tick. */
    static final Duration TICK = Duration.ofSeconds(1);

    /**
     * Ticks after which the progress of a row in use is stored. A crash repeats the events of this
     * time.
     */
    static final int UNSTORED_TICKS = 5;

    /** Rows that a node stores at once. */
    static final int STORED_AT_ONCE = 64;

    /**
     * After this many accounts in a row had no positions, a commit writes without reading first.
     */
    static final int ABSENT_IN_A_ROW = 16;

    /** Slices of one statement, in a listing of all. */
    static final int SLICES_AT_ONCE = 32;

    private PositionLimits() {}
}
