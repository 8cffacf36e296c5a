package io.culver.node.frame.audit;

import java.time.Duration;

/** The bounds of the history of access. */
public final class TrailLimits {
    /**
     * For how many days after its own a line is kept. Lines name other people, who may have been
     * erased.
     */
    public static final int DAYS = 90;

    /** The lines with all details, of one kind on one day: about 15. */
    static final int DETAILED_OCTETS = 4 * 1024;

    /**
     * The same with the lines that only name their author. All kinds together must fit into a row
     * of the registry.
     */
    static final int NAMED_OCTETS = 5 * 1024;

    /** Characters of a detail: an address of RFC 5321 §4.5.3.1 fits. */
    static final int DETAIL_LENGTH = 254;

    /** An export has many calls, and a program many logins. Within this time they count as one. */
    static final Duration ONE_USE = Duration.ofHours(1);

    private TrailLimits() {}
}
