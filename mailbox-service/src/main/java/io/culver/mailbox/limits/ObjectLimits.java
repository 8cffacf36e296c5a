package io.culver.mailbox.limits;

import java.time.Duration;

/** The bounds of object storage, with their reasons. */
public final class ObjectLimits {
    /**
     * Largest parcel of several messages, before compression. It is whole in memory while it is
     * written or checked.
     */
    public static final int PARCEL_OCTETS = 16 << 20;

    /** Chunks of a large message in one object. Part of the stored format. */
    public static final int OBJECT_CHUNKS = 128;

    /** Parcels that a node writes or checks at once. */
    public static final int PARCELS_AT_ONCE = 2;

    /**
     * Chunks of the messages of one label: 49 MB for each of 256. Further messages stay in the
     * store.
     */
    public static final int LABEL_CHUNKS = 100_000;

    /** Largest row: a label whose parcels are all being replaced. */
    public static final int ROW_OCTETS = 1 << 20;

    /** Labels per read: usually 15 KB each. */
    public static final int LABELS_PER_READ = 16;

    /** Attempts to change a row that other nodes change, too. */
    public static final int SWAP_ATTEMPTS = 16;

    /**
     * Unnamed objects of an account that are noted at once. Further ones wait until these are
     * deleted.
     */
    public static final int UNNAMED = 30_000;

    /**
     * Mail that is this many times as old as {@code after} moves although its parcel could grow.
     */
    public static final int PATIENCE = 4;

    /**
     * How long a large message waits for further ones. With a round of six hours, it moves within a
     * day.
     */
    public static final Duration EARLY = Duration.ofHours(17);

    /**
     * Accounts with new large mail that a node remembers. That of others moves at their weekly
     * visit.
     */
    public static final int NOTED_ACCOUNTS = 100_000;

    /** A parcel is rewritten if this part of it has expired: a quarter. */
    public static final int EXPIRED_SHARE = 4;

    /** Longest time between two visits of an account. */
    public static final Duration VISIT = Duration.ofDays(7);

    /** Time between the start of a node and its first round, unless rounds are shorter. */
    public static final Duration FIRST_ROUND = Duration.ofMinutes(5);

    /** Shortest time between two rounds, or two passes of a command. */
    public static final Duration LEAST_ROUND = Duration.ofSeconds(1);

    /** Shortest time that a node has to delete the rows of a parcel. */
    public static final Duration LEAST_LEASE = Duration.ofSeconds(10);

    /** What a message counts as at least when the rate is limited: its statements cost as much. */
    public static final int PACED_OCTETS = 32 * 1024;

    /** Passes of a command without progress after which it gives up. */
    public static final int FAILED_PASSES = 5;

    /** Accounts that {@code objects status} reads. For more, it estimates. */
    public static final int STATUS_ACCOUNTS = 1_000;

    // The buckets

    /** Time between two checks of the buckets by a node, unless rounds are shorter. */
    public static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

    /** How long a node that starts waits for the first check. */
    public static final Duration FIRST_CHECK = Duration.ofSeconds(5);

    /** Time between two tokens. */
    public static final Duration TOKEN_INTERVAL = Duration.ofHours(1);

    /** Tokens that a store knows as its own, as a write may arrive late. */
    public static final int TOKENS = 32;

    /**
     * How long nothing is collected in a bucket that another copy of the store may use: time for an
     * original that was stopped to come back. As long as the default of {@code keep}.
     */
    public static final Duration OTHER_COPY = Duration.ofDays(35);

    /**
     * The same for index files with the text of swept mail, which a store can build again. As long
     * as a restored store sweeps nothing.
     */
    public static final Duration OTHER_COPY_OF_INDEXES = BackupLimits.SWEEPING_PAUSE;

    /** How far the clocks of a node and a bucket may differ: as far as S3 allows. */
    public static final Duration CLOCK_DIFFERENCE = Duration.ofMinutes(15);

    // Reading

    /** Chunks of a large message that one request reads. */
    public static final int REQUEST_CHUNKS = 16;

    /** Largest range that one request reads. */
    public static final int REQUEST_OCTETS = REQUEST_CHUNKS * MailboxLimits.STORED_CHUNK_OCTETS;

    /** Unwanted octets between two ranges that cost less time than another request. */
    public static final int GAP_OCTETS = 256 * 1024;

    /** Requests for mail that a node has under way. */
    public static final int READS_AT_ONCE = 256;

    /** How long ranges, labels and keys stay in memory. */
    public static final Duration CACHED = Duration.ofMinutes(1);

    /** Attempts to read a chunk: two for each of two buckets. */
    public static final int READ_ATTEMPTS = 4;

    /**
     * How long a reader waits for one attempt: two buckets may hang in turn. Less than front ends
     * wait.
     */
    public static final Duration READ_TIME = Duration.ofSeconds(20);

    /** The time after which a reader does not try again if a bucket has not answered. */
    public static final Duration RETRY_TIME = Duration.ofSeconds(3);

    /** Failed reads in a row after which a bucket gets one request at a time. */
    public static final int FAILED_READS = 3;

    /** Neighbouring messages that a client has read when the next ones are read ahead. */
    public static final int AHEAD_AFTER = 4;

    /** The most octets that are read ahead at once. */
    public static final int AHEAD_OCTETS = 4 << 20;

    /** The most labels from which these come. */
    public static final int AHEAD_LABELS = 8;

    /** Downloads of an account that are told apart. */
    public static final int DOWNLOADS = 4;

    /** Files of index copies from this size on are in the bucket. Smaller ones change too often. */
    public static final int INDEX_FILE_OCTETS = 1 << 20;

    private ObjectLimits() {}
}
