package io.culver.mailbox.limits;

import io.culver.model.DataSize;
import java.time.Duration;

/** The bounds of SEARCH for texts, with their reasons. */
public final class TextSearchLimits {
    /** Text criteria of one SEARCH: what the search service accepts in a query. */
    public static final int TEXT_CRITERIA = 1_000;

    /**
     * How long a SEARCH waits for the search service, which gives up earlier and returns the
     * reason.
     */
    public static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(33);

    /** How long before its caller's deadline a SEARCH ends, so that the reason arrives in time. */
    public static final Duration SEARCH_MARGIN = Duration.ofSeconds(3);

    /**
     * How long a SEARCH waits for a search node if there is none; longer than it takes to connect
     * again to one that has restarted.
     */
    public static final Duration SEARCH_NODE_WAIT = Duration.ofSeconds(7);

    /** How long it waits for one if the messages can be scanned instead. */
    public static final Duration SEARCH_NODE_WAIT_SHORT = Duration.ofMillis(100);

    /** Largest answer of the search service: bitmaps of a few million contents. */
    public static final DataSize SEARCH_ANSWER = DataSize.ofMebibytes(64);

    /**
     * How long a SEARCH waits for an index that lags behind, for each message that it would have to
     * scan otherwise. Scanning takes about as long.
     */
    public static final Duration INDEX_PATIENCE_PER_MESSAGE = Duration.ofNanos(500_000);

    /** How long a SEARCH waits at least for an index: usually it lags by a few milliseconds. */
    public static final Duration INDEX_PATIENCE_LEAST = Duration.ofMillis(5);

    /** How long one call waits for an index that is being built. Front ends then call again. */
    public static final Duration INDEX_WAIT = Duration.ofSeconds(5);

    /** Searches whose failed scan is remembered, so that those calls do not repeat it. */
    public static final int FAILED_SCANS = 10_000;

    /** How long they are remembered, as the cause may pass. */
    public static final Duration FAILED_SCAN_KEPT = Duration.ofMinutes(1);

    /** Octets of messages that one SEARCH may scan: it takes one core a second or two. */
    public static final DataSize SCAN_OCTETS = DataSize.ofMebibytes(64);

    /** How long a scan may take, including the wait for its turn. */
    public static final Duration SCAN_TIME = Duration.ofSeconds(10);

    /**
     * How long one SEARCH may take until it has compared the messages that the index found, where
     * I18NLEVEL=1 is announced: front ends wait a little longer.
     */
    public static final Duration COMPARED_TIME = Duration.ofSeconds(30);

    /** Concurrent scans that are not small: each takes a core. */
    public static final int SCANS_AT_ONCE = 2;

    /** A scan needs no turn while it has read at most this: a fraction of a second of one core. */
    public static final DataSize SMALL_SCAN_OCTETS = DataSize.ofMebibytes(8);

    /** A scan of more messages is not small, however little it reads. */
    public static final int SMALL_SCAN_MESSAGES = 1_000;

    /**
     * How long the search service may take between two answers while it builds or verifies indexes:
     * it does so one at a time, and a large one takes hours. A lost node is noticed by its
     * connection.
     */
    public static final Duration UPKEEP_SILENCE = Duration.ofDays(1);

    private TextSearchLimits() {}
}
