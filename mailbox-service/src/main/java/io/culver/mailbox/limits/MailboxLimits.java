package io.culver.mailbox.limits;

import io.culver.model.DataSize;
import java.time.Duration;

/**
 * Every bound of the mailbox service, with its reason; {@link LoginHistoryLimits} has those of
 * login histories, {@link SharingLimits} those of shared mailboxes, {@link TextSearchLimits} those
 * of SEARCH. {@link MailboxLimit} has the answers to callers that exceed one.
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
    public static final int CHUNK_OCTETS = 128 * 1024;

    /** Concurrent writes of one APPEND: their chunks are on the heap. */
    public static final int PENDING_WRITES = 8;

    /** Rows of one Fetch response: about 60 KB. */
    public static final int ROWS_PER_RESPONSE = 1_000;

    /** Total size of messages that are sent with their rows, before the caller requests them. */
    public static final int CONTENTS_WITH_ROWS = 64 * 1024;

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

    /** Messages of a segment, a part of a mailbox: a change copies each segment that it affects. */
    public static final int SEGMENT_ROWS = 1024;

    // Requests that change an account

    /** Octets of one log entry, and of all entries of a commit: one Cassandra batch. */
    public static final int COMMIT_OCTETS = 256 * 1024;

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

    // Log and checkpoints

    /** Entries of one read of the log: at most 16 MiB. */
    public static final int LOG_PAGE_ENTRIES = 64;

    /** Entries after a checkpoint that cause the next one: loading an account replays them. */
    public static final int TAIL_ENTRIES = 512;

    /** Octets of entries after a checkpoint that cause the next one. */
    public static final int TAIL_OCTETS = 128 * 1024;

    /** Entries that cause a checkpoint even of an account with large catalogues: 100 ms to read. */
    public static final int LONGEST_TAIL_ENTRIES = 8 * 1024;

    /** Octets that cause a checkpoint even of an account with large catalogues. */
    public static final int LONGEST_TAIL_OCTETS = 1 << 20;

    /** Entries that cause a checkpoint when an account is evicted: fewer are quicker to replay. */
    public static final int TAIL_ENTRIES_AT_EVICTION = 64;

    /** Entries that stay in the log below a checkpoint, for clients that resynchronize. */
    public static final int KEPT_ENTRIES = 1024;

    /** Octets of the entries that stay in the log below a checkpoint. */
    public static final long KEPT_OCTETS = 1 << 20;

    /** Older entries are trimmed once there are this many, and written as one archive. */
    public static final int TRIMMED_ENTRIES = 4 * KEPT_ENTRIES;

    /** Older entries are trimmed once they have this size, and written as one archive. */
    public static final long TRIMMED_OCTETS = KEPT_OCTETS / 2;

    /** Entries that an owner keeps in memory: those kept in the log, and a tail. */
    public static final int REMEMBERED_ENTRIES = 2 * KEPT_ENTRIES;

    /** Octets of the entries that an owner keeps in memory. */
    public static final long REMEMBERED_OCTETS = 2 * KEPT_OCTETS;

    /**
     * Entries read from the log that an owner keeps while there is memory: an index that lags
     * behind an import needs them for each search.
     */
    public static final int READ_AGAIN_ENTRIES = 16 * KEPT_ENTRIES;

    /** Octets of these entries. */
    public static final long READ_AGAIN_OCTETS = 8 * KEPT_OCTETS;

    /** Messages in a bundle, an object with several segments: about 256 KiB. */
    public static final int BUNDLE_ROWS = 16 * 1024;

    /** Segments in a bundle. */
    public static final int BUNDLE_SEGMENTS = 1024;

    /** Bundles of less than half the full size; above this number they are merged. */
    public static final int SMALL_BUNDLES = 16;

    /**
     * Deltas of a checkpoint, with the flags that changed: loading an account reads each of them.
     */
    public static final int DELTAS = 24;

    /** Rows in one object of a delta: about 8 MiB. */
    public static final int DELTA_ROWS = 1 << 20;

    /**
     * Mailboxes in a catalogue, the object that describes them: with 128 keywords each, still below
     * 16 MiB.
     */
    public static final int CATALOGUE_MAILBOXES = 1000;

    /** Times that loading restarts because the checkpoint was replaced meanwhile. */
    public static final int LOAD_ATTEMPTS = 5;

    /** Differences that a verification of one account reports. */
    public static final int REPORTED_DIFFERENCES = 10_000;

    /** Accounts that a stopping node checkpoints concurrently. */
    public static final int CLOSED_AT_ONCE = 32;

    /** Time after which a stopping node begins no more checkpoints. */
    public static final Duration CLOSING_TIME = Duration.ofSeconds(20);

    // The retained past: restoring and sweeping

    /** Checkpoints that are retained: the more there are, the fewer entries a restore replays. */
    public static final int BASES = 14;

    /** Archives of this size are not merged any more: a quarter of the largest object. */
    public static final long ARCHIVE_OCTETS = 4 << 20;

    /**
     * Above this number of archives, adjacent small ones are merged: every checkpoint lists them
     * all.
     */
    public static final int SMALL_ARCHIVES = 64;

    /** Archives that are merged into one: so an entry is rewritten about twice in all. */
    public static final int MERGED_ARCHIVES = 8;

    /** Archives of an account. With more changes, less than the retention period is kept. */
    public static final int ARCHIVES = 1024;

    /** Contents younger than this are never swept, as an APPEND may still be under way. */
    public static final Duration LEAST_AGE = Duration.ofDays(2);

    /** Time between the end of the retention and sweeping: twice what nodes' clocks may differ. */
    public static final Duration SWEEP_DELAY = Duration.ofHours(1);

    /** How long restoring may take. */
    public static final Duration RESTORE_TIME = Duration.ofMinutes(20);

    /** Messages that one log entry restores: with usual flags, about 100 KiB. */
    public static final int RESTORED_AT_ONCE = 2_000;

    /** Messages that one call restores: about 200 octets of heap each. */
    public static final int UNDELETED_MESSAGES = 200_000;

    /** Contents deleted during one checkpoint; the next ones delete the rest. */
    public static final int SWEPT_CONTENTS = 20_000;

    /** How long one checkpoint may delete contents: a node that stops waits for it. */
    public static final Duration SWEEP_TIME = Duration.ofSeconds(5);

    /** Contents deleted in one batch: their metadata is read at once. */
    public static final int SWEPT_AT_ONCE = 500;

    /**
     * Unused ids after which a deleted account with a damaged log is taken to have no more
     * contents.
     */
    public static final int UNUSED_EMAIL_IDS = 1 << 20;

    /** Time between the start of a node and its first round of sweeping. */
    public static final Duration SWEEP_START = Duration.ofMinutes(5);

    /** Time between deletions of old records: retention is counted in days. */
    public static final Duration SWEEP_ROUND = Duration.ofHours(6);

    /**
     * Time between two slices of the directory, the same on all nodes. A round takes 5 hours and 41
     * minutes, which does not divide a day: a node that runs at the same hours each day reaches
     * other slices.
     */
    public static final Duration SWEEP_STEP = Duration.ofSeconds(20);

    /** Past slices that a node sweeps when it starts or takes over: those of 20 minutes. */
    public static final int SWEEP_CATCH_UP = 60;

    /** How long another node may take to load and sweep an account. */
    public static final Duration SWEEP_CALL = Duration.ofMinutes(2);

    /** Accounts that a node counts before it estimates the size of its share. */
    public static final int SWEEP_SAMPLE = 5_000;

    /** Accounts after which a round of sweeping logs its progress. */
    public static final int SWEEP_REPORT = 10_000;

    // Calls of the store

    /** Largest object of a checkpoint. */
    public static final int OBJECT_OCTETS = 16 * 1024 * 1024;

    /** Largest manifest of a search index: about 100 octets a file. */
    public static final int MANIFEST_OCTETS = 256 * 1024;

    /** Largest credential as it is stored: most are hashes and names of a few dozen octets. */
    public static final int CREDENTIAL_OCTETS = 4 * 1024;

    /** Largest login history as it is stored: most logins take about 100 octets. */
    public static final int LOGINS_OCTETS = 64 * 1024;

    /** Largest chunk as it is stored: one that does not compress, and its header. */
    public static final int STORED_CHUNK_OCTETS = 132 * 1024;

    /** Ids in one call of a store. */
    public static final int IDS_PER_CALL = 1_000;

    /**
     * Size at which a page of metadata ends: that of hundreds of usual messages, or two hostile
     * ones.
     */
    public static final int META_PAGE_OCTETS = 4 * 1024 * 1024;

    // SORT and THREAD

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

    // Accounts and logins

    /** Aliases of an account: they are in one row, and lists of accounts show them all. */
    public static final int ALIASES = 100;

    /**
     * Accounts of one call that are added concurrently: each waits for the store most of the time.
     */
    public static final int ACCOUNTS_ADDED_AT_ONCE = 100;

    /** Accounts of a list that are read concurrently: each may take as much heap as when used. */
    public static final int QUOTAS_AT_ONCE = 8;

    /** Longest password that is hashed: the time for it is linear in the length. RFC 8265 §4.1 */
    public static final int PASSWORD_OCTETS = 1_024;

    /** Logins that wait for each hashing thread: five seconds of work. */
    public static final int HASHING_QUEUE = 64;

    /**
     * How long a login waits for a hashing thread before it is refused; below the deadline of its
     * call.
     */
    public static final Duration HASHING_WAIT = Duration.ofSeconds(7);

    /**
     * The iterations of PBKDF2 for SCRAM. Each login costs the client as many: about a tenth of a
     * second on a slow device. RFC 7677 §4
     */
    public static final int SCRAM_ITERATIONS = 15_000;

    /** How long verified credentials are cached after the last renewal of a session. */
    public static final Duration VERIFIED_CREDENTIAL_AGE = Duration.ofMinutes(10);

    /** Grants that one call renews: each is a small read of the store. */
    public static final int RENEWED_GRANTS = 200;

    /** App passwords of an account: every login reads them all. */
    public static final int APP_PASSWORDS = 50;

    /** Shortest time between two records of an app password's use. */
    public static final Duration USE_RECORDED_EVERY = Duration.ofHours(1);

    // Notifications between nodes and services

    /** Email ids of one Contents response. */
    public static final int EMAIL_IDS_PER_RESPONSE = 10_000;

    /** Account ids of one AccountIds response. */
    public static final int ACCOUNT_IDS_PER_RESPONSE = 1_000;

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
