package io.culver.node.admin.figures;

import java.time.Duration;

/** What the figures cost, however large the installation is. */
final class FigureLimits {
    /** A node that is killed loses the deliveries that it has counted for this long. */
    static final Duration BETWEEN_REPORTS = Duration.ofMinutes(5);

    /** A node that has not reported for this long is gone. */
    static final Duration REPORT_AGE = Duration.ofMinutes(20);

    /** Processes in the row; it then has less than half of the largest size of a row. */
    static final int REPORTS = 300;

    static final int SHOWN_HOURS = 24;

    /** More than are shown, so that a node with a wrong clock displaces none of those. */
    static final int STORED_HOURS = 48;

    /** Up to this many accounts are counted whenever their figures are needed. */
    static final int COUNTED_AT_ONCE = 200;

    static final Duration BETWEEN_COUNTS = Duration.ofHours(1);

    private FigureLimits() {}
}
