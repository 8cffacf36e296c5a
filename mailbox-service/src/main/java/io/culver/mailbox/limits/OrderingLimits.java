package io.culver.mailbox.limits;

import io.culver.model.DataSize;
import java.time.Duration;

/** The bounds of SORT and THREAD: how many commands a node runs at once, and what each reads. */
public final class OrderingLimits {
    /** Messages that are ordered without a turn: about a millisecond. */
    public static final int SMALL_MESSAGES = 1_000;

    /** Messages that are ordered without waiting for larger commands: about 8 MiB. */
    public static final int MEDIUM_MESSAGES = 50_000;

    /**
     * Large commands that read keys; large ones that compute, each with a core and up to 150 MiB;
     * and medium ones that compute.
     */
    public static final int AT_ONCE = 2;

    /** The heap that the keys of a usual message take. */
    public static final int USUAL_KEYS_OCTETS = 256;

    /** Keys that are read without a turn: less than a FETCH buffers. */
    public static final DataSize SMALL_KEYS =
            new DataSize((long) SMALL_MESSAGES * USUAL_KEYS_OCTETS);

    /** Medium commands that read keys. Together they take as much heap as one large command. */
    public static final int MEDIUM_READS = 16;

    /** How long a command waits for a turn before it is refused. */
    public static final Duration WAIT = Duration.ofSeconds(30);

    /** Characters of a text that SORT or THREAD compares: the longest legal line. */
    public static final int SORT_KEY_LENGTH = 998;

    /** Message ids that THREAD uses of one References field: the last ones. */
    public static final int REFERENCES = 100;

    /** Message ids that one THREAD uses: about 70 octets of heap each. */
    public static final int THREADED_REFERENCES = 2_000_000;

    /** Octets that are searched for References in a header that is too long for the metadata. */
    public static final int SORTED_HEADER_OCTETS = 256 * 1024;

    /** How long the sort keys of a mailbox are cached after their last use. */
    public static final Duration SORT_KEYS_AGE = Duration.ofMinutes(10);

    /** Messages read between two progress reports of a SORT or THREAD. */
    public static final int KEYS_PER_PROGRESS = 1_000;

    /** UIDs in one Sort or Thread response: about 300 KB. */
    public static final int ORDERED_PER_RESPONSE = 50_000;

    private OrderingLimits() {}
}
