package io.culver.mailbox.limits;

import io.culver.model.DataSize;
import io.culver.proto.chunk.ChunkCodec;
import java.time.Duration;

/**
 * The bounds of messages, accounts, commits and notifications, with their reasons. Other topics
 * have a class beside this one. {@link MailboxLimit} has the refusals.
 */
public final class MailboxLimits {
    // Messages: APPEND and FETCH

    /**
     * Largest message that the service stores. Front ends accept far less, as the operator
     * configures; this much can be uploaded within the hour that a call may take. RFC 7889
     */
    public static final DataSize MESSAGE_SIZE = DataSize.ofMebibytes(1024);

    /** Messages of one APPEND: they become visible in one log entry. RFC 3502 */
    public static final int APPEND_MESSAGES = 1_000;

    /** One piece of an uploaded message: well below gRPC's 4 MiB for a message. */
    public static final int APPEND_PIECE_OCTETS = 256 * 1024;

    /** A chunk before compression: the unit of writing to the store, and what a reader buffers. */
    public static final int CHUNK_OCTETS = ChunkCodec.OCTETS;

    /** Concurrent writes of one APPEND: their chunks are on the heap. */
    public static final int PENDING_WRITES = 8;

    /** Small messages of one APPEND that are one write to the store. */
    public static final int WRITTEN_TOGETHER = 64;

    /** Octets of messages from which on such a write begins earlier. */
    public static final int WRITTEN_TOGETHER_OCTETS = 256 * 1024;

    /** Rows of one Fetch response: about 60 KB. */
    public static final int ROWS_PER_RESPONSE = 1_000;

    /**
     * The rows, and likewise the changes, that the response to a change includes. Larger ones need
     * a call of their own.
     */
    public static final int ATTACHED_OCTETS = 64 * 1024;

    /** Total size of messages that are sent with their rows, before the caller requests them. */
    public static final int CONTENTS_WITH_ROWS = CHUNK_OCTETS;

    /** Contents of one Describe call. Front ends divide larger requests. */
    public static final int DESCRIBED_CONTENTS = 100_000;

    /** Contents whose metadata is read from the store at once: about 4 KB each. */
    public static final int METAS_PER_READ = 500;

    /** Size to which responses are filled: gRPC rejects more than 4 MiB. */
    public static final int RESPONSE_OCTETS = 1024 * 1024;

    /** The same with metadata, as callers handle one response while the next is read. */
    public static final int DESCRIPTIONS_OCTETS = 128 * 1024;

    /** Messages whose first chunks are read from the store in one batch. */
    public static final int BEGINNINGS = 64;

    /** Octets of such a batch before compression. */
    public static final int BEGINNINGS_OCTETS = 512 * 1024;

    /** Chunks of large messages that a call reads at once: as many octets as such a batch. */
    public static final int CHUNKS_AT_ONCE = BEGINNINGS_OCTETS / CHUNK_OCTETS;

    /** What a download reads ahead: enough for 200 MB a second with 2 ms on each link. */
    public static final int READ_AHEAD_OCTETS = 4 * 1024 * 1024;

    /** The largest range that is read ahead whole. */
    public static final int SEGMENT_OCTETS = READ_AHEAD_OCTETS / 2;

    /** Large messages whose sizes a call looks up at once. */
    public static final int SIZES_AT_ONCE = 16;

    /** Ranges of octets in one Read call. */
    public static final int READ_RANGES = 10_000;

    /** Damaged contents that a node remembers, so that it does not log them again. */
    public static final int DAMAGED_CONTENTS = 10_000;

    // One account

    /** Mailboxes: LIST returns all of them, and every checkpoint describes all of them. */
    public static final int MAILBOXES = 10_000;

    /** Subscriptions: at 1,000 octets each, they fit into one checkpoint object. */
    public static final int SUBSCRIPTIONS = 10_000;

    /** Keywords of a mailbox: SELECT lists them all, and each new one is sent to every session. */
    public static final int KEYWORDS = 128;

    /**
     * Annotations of one mailbox, and of the account itself: the standard asks for 10. RFC 5464
     * §4.1
     */
    public static final int ANNOTATIONS = 100;

    /** Octets of one annotation's value: the standard asks for 1,024. RFC 5464 §4.1 */
    public static final int ANNOTATION_OCTETS = 64 * 1024;

    /** All annotations of an account, names and values: every checkpoint writes them. */
    public static final long ALL_ANNOTATIONS_OCTETS = 3L << 20;

    /**
     * The shared annotations of all mailboxes, beyond which guests cannot add any. The owner's
     * scripts can take 2 MiB.
     */
    public static final long GUESTS_ANNOTATIONS_OCTETS = 256 << 10;

    /** The same for the number on one mailbox. */
    public static final int GUESTS_ANNOTATIONS = ANNOTATIONS / 2;

    /** Messages of a segment, a part of a mailbox: a change copies each segment that it affects. */
    public static final int SEGMENT_ROWS = 1024;

    // Requests that change an account

    /** Octets of all entries of a commit that has several: one Cassandra batch. */
    public static final int COMMIT_OCTETS = 256 * 1024;

    /**
     * Octets of an entry that adds no content, and is alone in its commit: about two million ranges
     * of UIDs.
     */
    public static final int ENTRY_OCTETS = 4 << 20;

    /** Entries of one commit. */
    public static final int COMMIT_ENTRIES = 64;

    /** Requests that wait for an account. */
    public static final int QUEUED_REQUESTS = 1024;

    /** How long a request may wait in the queue before it is refused. */
    public static final Duration QUEUE_TIME = Duration.ofSeconds(10);

    /**
     * How long a node tries to find out whether a commit succeeded, before it reports the outcome
     * as unknown.
     */
    public static final Duration COMMIT_TIME = Duration.ofSeconds(10);

    /** Attempts of a group of requests to commit while other nodes commit first. */
    public static final int LOST_RACES = 64;

    /** Upper bound of the random pause before the first retry; it doubles with each retry. */
    public static final Duration FIRST_PAUSE = Duration.ofMillis(2);

    /** The upper bound of the pause stops doubling here. */
    public static final Duration LONGEST_PAUSE = Duration.ofMillis(200);

    /** Answers that an account remembers, to return them to repeated requests. */
    public static final int REMEMBERED_OPERATIONS = 1024;

    /**
     * How long answers are remembered, unless there are too many. Postfix repeats a delivery after
     * 5 to 10 minutes (minimal_backoff_time and queue_run_delay in postconf(5)). Checkpoints keep
     * the answers, too, so a longer time costs writes.
     */
    public static final Duration REMEMBERED_FOR = Duration.ofMinutes(20);

    /**
     * Age after which no front end retries an operation. The last attempt begins within 25 s, may
     * take 50 s to send a small message and wait 10 s in the queue; the rest is for clocks that
     * differ.
     */
    public static final Duration RETRIED_FOR = Duration.ofMinutes(2);

    /** UID ranges in all remembered answers of an account: about 4 MiB of heap. */
    public static final int REMEMBERED_RANGES = 1 << 18;

    /** Email ids that an owner reserves at once, unless it has used few or mail is imported. */
    public static final int EMAIL_ID_BLOCK = 256;

    /** Email ids that one request may reserve. */
    public static final int RESERVED_EMAIL_IDS = 4096;

    /**
     * Age after which reserved email ids are not used any more, as the sweeper may delete what was
     * stored under them.
     */
    public static final Duration EMAIL_ID_AGE = Duration.ofDays(1);

    // Calls of the store

    /** Largest object of a checkpoint. */
    public static final int OBJECT_OCTETS = 16 * 1024 * 1024;

    /** Largest manifest of a search index: about 100 octets a file. */
    public static final int MANIFEST_OCTETS = 256 * 1024;

    /** Largest chunk as it is stored: one that does not compress, and its header. */
    public static final int STORED_CHUNK_OCTETS = 132 * 1024;

    /** Ids in one call of a store. */
    public static final int IDS_PER_CALL = 1_000;

    /**
     * Size at which a page of metadata ends: that of hundreds of usual messages, or two hostile
     * ones.
     */
    public static final int META_PAGE_OCTETS = 4 * 1024 * 1024;

    // Commands of operators

    /** Accounts of a list that are read concurrently: each may take as much heap as when used. */
    public static final int QUOTAS_AT_ONCE = 8;

    // Notifications between nodes and services

    /** Email ids of one Contents response. */
    public static final int EMAIL_IDS_PER_RESPONSE = 10_000;

    /** Accounts of one Watch stream, which serves all sessions of a front end. */
    public static final int WATCHED_ACCOUNTS = 100_000;

    /** Logs read concurrently for new subscriptions of one watch, and for regular checks. */
    public static final int WATCH_CHECKS = 32;

    /** Watched logs whose heads one statement reads. More would load its coordinator unevenly. */
    public static final int WATCH_CHECK_GROUP = 10;

    /** How often the log of each watched account is polled, in case a notification was lost. */
    public static final Duration WATCH_CHECK_INTERVAL = Duration.ofMinutes(1);

    /** The same after a failed poll, and after the set of nodes changed. Divides the usual one. */
    public static final Duration SHORT_WATCH_CHECK_INTERVAL = Duration.ofSeconds(20);

    /** How long notifying another node of a change may take. */
    public static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(2);

    /** How long notifying the search service may take. */
    public static final Duration NOTICE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Accounts with a notification that waits to be sent; above that, notifications are dropped.
     */
    public static final int PENDING_NOTICES = 10_000;

    /** New messages of an account after which the search service is notified to index them. */
    public static final int INDEXED_TOGETHER = 100;

    /** Octets of text for which a single message is indexed: as long as a hundred others take. */
    public static final int INDEXED_ALONE = 1 << 20;

    // Copies of search indexes

    /** Files of one index, including those being uploaded: Lucene writes at most about 200. */
    public static final int INDEX_FILES = 1_500;

    /** Largest file of an index: ten times the largest index that is known. */
    public static final DataSize INDEX_FILE = DataSize.ofMebibytes(64 << 10);

    /** Octets that identify a file: its Lucene header and footer, about 80. */
    public static final int INDEX_IDENTITY = 128;

    /** One piece of an uploaded file: a quarter of what gRPC accepts. */
    public static final int INDEX_PIECE = 1024 * 1024;

    /** Age after which an upload that was not installed is taken for abandoned. */
    public static final Duration INDEX_UPLOAD = Duration.ofHours(6);

    /** Chunks that are prefetched while a file is read. */
    public static final int CHUNKS_AHEAD = 4;

    private MailboxLimits() {}
}
