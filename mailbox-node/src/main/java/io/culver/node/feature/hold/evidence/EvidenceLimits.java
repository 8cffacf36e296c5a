package io.culver.node.feature.hold.evidence;

/** The bounds that keep a run's memory independent of the number and size of messages. */
final class EvidenceLimits {
    /** Messages that one replay of a log follows, in about 30 MB. More need further replays. */
    static final int TRACES = 100_000;

    /** Folders that are listed for one message, of present and of earlier ones each. */
    static final int FOLDERS = 20;

    /** A larger message is read twice: to check it, and to write it. */
    static final int BUFFERED_OCTETS = 4 << 20;

    /** Hits and gaps in a result, each. The file has all. */
    static final int SHOWN = 20;

    /** Characters of a sender or subject in a result. */
    static final int SHOWN_LENGTH = 200;

    /** Characters of a login name in the name of its directory. */
    static final int DIRECTORY_LENGTH = 80;

    /** Values of one criterion. Each is compared with each message. */
    static final int VALUES = 50;

    /** Messages or entries between two reports of progress. */
    static final int STEP = 500;

    /** Written octets between two checks of the disk. */
    static final int STEP_OCTETS = 8 << 20;

    /** Stays free for the embedded store, which must still accept mail. */
    static final long RESERVED_OCTETS = 512L << 20;

    private EvidenceLimits() {}
}
