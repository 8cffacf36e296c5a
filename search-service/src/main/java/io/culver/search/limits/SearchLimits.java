package io.culver.search.limits;

import io.culver.model.DataSize;
import io.culver.model.LimitException;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.memory.Heap;
import java.time.Duration;

/**
 * All limits of the search service: what mail, clients and other services can make it hold or do.
 * Those that a caller can exceed are in {@link Exceeded}, too.
 */
public final class SearchLimits {

    // Queries

    /** Criteria of one query: as many as a front end accepts in one SEARCH command. */
    public static final int CRITERIA = 1_000;

    /** Characters of one criterion's text: the longest argument that a front end accepts. */
    public static final int CRITERION_CHARS = 1 << 16;

    /**
     * Tokens of one criterion's text that are looked up: more would exclude hardly any further
     * candidates.
     */
    public static final int CRITERION_TOKENS = 8;

    /** Dictionary words that are compared with a fuzzy word's stems, the most frequent first. */
    public static final int FUZZY_FORMS = 500;

    /** Similar words that a fuzzy word also matches, the most similar first. */
    public static final int FUZZY_SIMILAR = 50;

    /**
     * The time limit of one query, the same as for a SEARCH command. Callers wait a little longer.
     */
    public static final Duration QUERY_TIME = Duration.ofSeconds(30);

    /** How long before its caller's deadline a query ends, so that the reason arrives in time. */
    public static final Duration QUERY_MARGIN = Duration.ofSeconds(3);

    /** After this time, a query lets others go first before its next criterion. */
    public static final Duration QUERY_TURN = Duration.ofMillis(20);

    /** Tasks that wait for a Lucene thread: a few seconds of work. */
    public static final int WAITING_TASKS = 1_024;

    // Recent messages, which are searched without the index

    /** Recent messages of an account; with more, queries wait for the index. */
    public static final int RECENT_MESSAGES = 1_000;

    /** Characters of an account's recent messages; folded, they take as much heap again. */
    public static final int RECENT_CHARS = 1 << 22;

    /** The heap of such a character, written and folded, in an alphabet other than Latin. */
    public static final int RECENT_CHAR_OCTETS = 4;

    /** The heap for reading an account's recent messages, before they are folded. */
    public static final DataSize RECENT_READ_HEAP = new DataSize(2L * RECENT_CHARS);

    /** Accounts whose recent messages are read concurrently, if the heap has room. */
    public static final int RECENT_READ_AT_ONCE = 32;

    // Indexing

    /** Accounts whose logs are followed concurrently; most of them wait for the mailbox service. */
    public static final int FOLLOWED_AT_ONCE = 32;

    /** The most messages of a short run: usually what arrived since the last one. */
    public static final int SHORT_RUN_MESSAGES = 10;

    /**
     * Concurrent runs with more messages than a short one: each holds three batches on the heap.
     */
    public static final int LONG_RUNS_AT_ONCE = 4;

    /** The heap of such a run, with the writer's buffer. Small heaps allow fewer runs. */
    public static final DataSize LONG_RUN_HEAP = DataSize.ofMebibytes(48);

    /** Messages of a batch: about 50 ms of one processor, so that queries get their turn. */
    public static final int BATCH_MESSAGES = 100;

    /**
     * Octets of a batch, unless a single message has more: about a hundred average messages. Their
     * terms take up to thirty times as much heap.
     */
    public static final DataSize BATCH_OCTETS = DataSize.ofMebibytes(1);

    /**
     * Terms of one Lucene document: those of over a million characters of prose. A body that has
     * more is indexed in pieces.
     */
    public static final int MESSAGE_TERMS = 1 << 19;

    /** Different ones among these terms: about as many as a thick novel has. */
    public static final int MESSAGE_DIFFERENT_TERMS = 50_000;

    /** Characters of a message's own text that are held on the heap. More are indexed in pieces. */
    public static final int HELD_CHARS = 1 << 20;

    /** Characters of a piece. Each makes at most one term, so that all fit into one document. */
    public static final int PIECE_CHARS = 48 << 10;

    /** Characters that a piece repeats of the one before. Only longer phrases need both. */
    public static final int PIECE_OVERLAP = 512;

    /** Characters of attachments after which a batch is indexed early. */
    public static final int BATCH_CHARS = 1 << 22;

    /** Remembered accounts whose index is known to belong to their log: a few MiB. */
    public static final int TRUSTED_INDEXES = 100_000;

    /** Uncommitted index data that an account may keep on the heap between two runs. */
    public static final DataSize IDLE_WRITER = DataSize.ofMebibytes(1);

    /** Attempts of one run, which begins again if the index proves damaged. */
    public static final int REBUILDS = 3;

    /** The time without notifications of new mail after which an account is indexed. */
    public static final Duration FOLLOW_DELAY = Duration.ofSeconds(3);

    /**
     * Notifications of new mail after which an account is indexed at once. Each stands for a
     * hundred messages, so the next query has to wait for about half a second of indexing at most.
     */
    public static final int NOTICES_MAX = 20;

    /**
     * Accounts that wait for {@link #FOLLOW_DELAY}, a thread or a retry. Others are indexed by
     * their next query.
     */
    public static final int DUE_ACCOUNTS = 10_000;

    /** The longest delay before the first retry of a log that could not be read. */
    public static final Duration RETRY_FIRST = Duration.ofSeconds(2);

    /** The longest delay before any retry, so that indexing resumes soon after an outage. */
    public static final Duration RETRY_MAX = Duration.ofSeconds(30);

    /** Retries in a row, a few minutes; then the log is left to the account's next query. */
    public static final int RETRIES = 10;

    /**
     * The interval between commits of indexes. After a crash, changes since the last commit are
     * indexed again.
     */
    public static final Duration MAINTENANCE = Duration.ofSeconds(30);

    /** The interval between searches for indexes of deleted accounts. */
    public static final Duration ACCOUNT_SWEEP = Duration.ofHours(1);

    /** The accounts that one call of such a search checks: each is a read of the store. */
    public static final int ACCOUNTS_PER_CALL = 200;

    // Renewal: indexing outdated messages again

    /** Accounts that are renewed concurrently; each takes a processor at most. */
    public static final int RENEWED_AT_ONCE = 2;

    /** Messages of an account after which the next account has its turn. */
    public static final int RENEWAL_STEP = 1_000;

    /** The same for messages that were cut: searches wait for them, and each has megabytes. */
    public static final int RENEWAL_STEP_CUT = 5;

    /** How long searches wait for a renewal, in all: enough for a few thousand messages. */
    public static final Duration RENEWAL_WAIT = Duration.ofSeconds(5);

    /** The longest delay before messages that could not be read are tried for the second time. */
    public static final Duration RENEWAL_RETRY_FIRST = Duration.ofSeconds(10);

    /** The longest delay before any further attempt. */
    public static final Duration RENEWAL_RETRY_MAX = Duration.ofMinutes(10);

    /** Retries in a row, several hours; then the next use of the index begins again. */
    public static final int RENEWAL_RETRIES = 50;

    // Purging: removing the text of swept mail

    /** The interval between checks of all indexes on the disk: several may fail within a day. */
    public static final Duration PURGE_CHECK = Duration.ofHours(4);

    /** The time after which a check continues if the mailbox service has not answered. */
    public static final Duration PURGE_RETRY = Duration.ofMinutes(1);

    /** The first wait for the merges of a purge. Each further one is longer by as much. */
    public static final Duration PURGE_PAUSE = Duration.ofMillis(20);

    /** Waits for the merges of one index, 15 minutes in all. The next check continues. */
    public static final int PURGE_PAUSES = 300;

    // Calls to the mailbox service

    /** The deadline of a call. */
    public static final Duration MAILBOX_CALL = Duration.ofSeconds(60);

    /** The longest response: a batch of the largest message descriptions. */
    public static final DataSize MAILBOX_RESPONSE = DataSize.ofMebibytes(64);

    // Attached documents

    /** Encoded octets of one document: the largest message that can be uploaded. */
    public static final DataSize ATTACHMENT_OCTETS = DataSize.ofMebibytes(50);

    /** Characters of a worker's response. A document with more is read again, and sent in parts. */
    public static final int ATTACHMENT_CHARS = 1 << 20;

    /** Characters of documents that are held on the heap. Further ones are indexed in pieces. */
    public static final int ATTACHMENT_CHARS_HELD = 1 << 20;

    /** Characters of all documents of a message: about 30,000 pages, or a million rows. */
    public static final int ATTACHMENT_CHARS_PER_MESSAGE = 64 << 20;

    /** Documents of a message that are read. */
    public static final int ATTACHMENTS_PER_MESSAGE = 1_000;

    /** How often a document is read again after its worker has crashed. */
    public static final int CRASH_RETRIES = 3;

    /** The processor time for reading a document: a hundred times what most take. */
    public static final Duration ATTACHMENT_TIME = Duration.ofSeconds(10);

    /** The processor time for a message's documents after which the rest counts as long. */
    public static final Duration ATTACHMENT_TIME_PER_MESSAGE = Duration.ofSeconds(20);

    /** The processor time for the documents of a message once they have proved long. */
    public static final Duration LONG_ATTACHMENT_TIME = Duration.ofMinutes(2);

    /** Documents within one document, such as the entries of an archive. With more, it is long. */
    public static final int EMBEDDED_DOCUMENTS = 1_000;

    /** The same within a long document. */
    public static final int LONG_EMBEDDED_DOCUMENTS = 100_000;

    /** The depth of documents within documents; an archive of a mail with an archive has three. */
    public static final int EMBEDDED_DEPTH = 8;

    /** Unpacked octets of all documents within one document. */
    public static final DataSize EMBEDDED_OCTETS = DataSize.ofMebibytes(256);

    /** The heap of a worker process. Beside a server with a small heap, both fit into 512 MiB. */
    public static final DataSize WORKER_HEAP =
            DataSize.ofMebibytes(Heap.ofThisProcess().size().octets() < 200L << 20 ? 96 : 256);

    /** The files of a worker: twice what may be unpacked, as libraries make copies. */
    public static final DataSize WORKER_DISK = new DataSize(2 * EMBEDDED_OCTETS.octets());

    /** The same in memory, for an encrypted store: less beside a small heap. */
    public static final DataSize WORKER_FILES_IN_MEMORY = new DataSize(2 * WORKER_HEAP.octets());

    /** The time in which a worker has to start, on a busy machine. */
    public static final Duration WORKER_START = Duration.ofMinutes(1);

    /**
     * How many times longer than its processor time a worker may take to accept a piece of a
     * document, and to respond: enough for a busy machine. Only a worker that hangs takes longer.
     */
    public static final int WORKER_WAIT_FACTOR = 6;

    /** Documents after which a worker is replaced, because its libraries may leak memory. */
    public static final int WORKER_DOCUMENTS = 5_000;

    /** The same for a worker with the optimizing compiler, which pays after some thousands. */
    public static final int OPTIMIZED_WORKER_DOCUMENTS = 100_000;

    /** That compiler takes about 100 MiB, which a small machine does not have. */
    public static final boolean OPTIMIZES_WORKERS = WORKER_HEAP.octets() > 96L << 20;

    /** The idle time after which a worker is stopped: starting one takes a second. */
    public static final Duration WORKER_IDLE = Duration.ofMinutes(1);

    /** Remembered documents that killed their worker, which are not read again. */
    public static final int SKIPPED_DOCUMENTS = 10_000;

    /**
     * How long documents that killed their worker are remembered: a retry may succeed on a less
     * busy machine.
     */
    public static final Duration SKIPPED_FOR = Duration.ofHours(1);

    // Copies of indexes

    /** Octets of an index file that are uploaded at a time. */
    public static final int COPY_PIECE = 1 << 20;

    /** Octets of an index file that the store keeps together, and reads for a search. */
    public static final int COPY_CHUNK = 1 << 17;

    /** Chunks that a search of a copy keeps: 8 MiB, the dictionary of a large account. */
    public static final int COPY_CHUNKS_KEPT = 64;

    /** Copies that are searched concurrently, if the heap has room. */
    public static final int COPY_SEARCHES_AT_ONCE = 16;

    /** The heap of such a search: its chunks, and the messages that the copy lacks. */
    public static final DataSize COPY_SEARCH_HEAP = DataSize.ofMebibytes(32);

    /** Files that are downloaded concurrently, each with a few pieces on the heap. */
    public static final int COPY_FILES_AT_ONCE = 4;

    /** Copies that are uploaded concurrently; mostly they wait for the rate limit. */
    public static final int COPIES_AT_ONCE = 2;

    /** Accounts whose copies' state is remembered: a few MiB. */
    public static final int KNOWN_COPIES = 100_000;

    /**
     * The time for uploads when the service stops: half of the time that the service has to stop.
     */
    public static final Duration COPIES_ON_CLOSE = Duration.ofSeconds(10);

    /** The interval between checks for outdated copies. */
    public static final Duration COPY_CHECK = Duration.ofSeconds(1);

    /** The deadline for the download of one file. */
    public static final Duration COPY_CALL = Duration.ofMinutes(5);

    /**
     * The time after which an unused index that has a copy is deleted from the disk. Longer than a
     * week, so that an account searched once a week keeps its index.
     */
    public static final Duration UNUSED_INDEX = Duration.ofDays(8);

    // The disk

    /** The free share of the indexes' room at which some are evicted: more than merges need. */
    public static final int DISK_RESERVE_PERCENT = 15;

    /** The share that is free afterwards, so that the indexes are seldom listed. */
    public static final int DISK_FREED_PERCENT = 20;

    // Administration

    /** The interval between progress reports while an index is rebuilt or verified. */
    public static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

    /** Differences of each kind that a verification reports; an index with more needs a rebuild. */
    public static final int REPORTED_DIFFERENCES = 1_000;

    private SearchLimits() {}

    /**
     * Limits whose excess is reported to the caller. Their names are the label {@code limit} of the
     * metric {@code search_limit_hits_total}.
     */
    public enum Exceeded {
        WAITING_TASKS(MailError.UNAVAILABLE, "Too many search tasks are waiting"),
        QUERY_TIME(MailError.LIMIT, "Search takes too long"),
        CRITERIA(MailError.LIMIT, "Too many search criteria"),
        CRITERION_CHARS(MailError.LIMIT, "Text to search for is too long");

        private final MailError error;
        private final String text;

        Exceeded(MailError error, String text) {
            this.error = error;
            this.text = text;
        }

        /** The exception for the caller. */
        public MailException refusal() {
            return new LimitException(this, error, text);
        }
    }
}
