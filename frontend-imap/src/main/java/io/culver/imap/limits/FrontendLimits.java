package io.culver.imap.limits;

import io.culver.model.DataSize;
import java.time.Duration;

/**
 * The limits on what a client can make a front end store or do. Sizes are in octets. Those that an
 * operator can change are defaults here.
 */
public final class FrontendLimits {

    /** The lines of a command before login, without its literals. */
    public static final int LINE_BEFORE_LOGIN = 8 * 1024;

    /**
     * The lines of a command, without its literals. Clients should keep to about 8,192 octets: RFC
     * 7162 §4
     */
    public static final int LINE = 64 * 1024;

    /**
     * The same if all but {@link #LINE} octets are those of sets: enough for 100,000 UIDs of ten
     * digits.
     */
    public static final int LINE_WITH_SETS = 1280 * 1024;

    /**
     * After login, a rejected line is skipped up to this length; the connection ends over a longer
     * one.
     */
    public static final int LINE_SKIPPED = 256 * 1024 * 1024;

    /**
     * The lines, or the literals, of AUTHENTICATE and ID before login: OAuth tokens are long, and
     * ID may have 30 values of 1,024 octets. RFC 7628 §3.1, RFC 2971 §3.3
     */
    public static final int LONG_LINE_BEFORE_LOGIN = 32 * 1024;

    /** A literal before login: user names and passwords are shorter. */
    public static final int LITERAL_BEFORE_LOGIN = 4 * 1024;

    /** All literals of a command before login, except those of ID. */
    public static final int LITERALS_SUM_BEFORE_LOGIN = 8 * 1024;

    /** The number of literals in a command before login, except in ID. */
    public static final int LITERALS_BEFORE_LOGIN = 4;

    /** A literal that is held in memory, such as a search text. */
    public static final int LITERAL = 128 * 1024;

    /** All such literals of a command. */
    public static final int LITERALS_SUM = 1024 * 1024;

    /** The number of literals in a command. */
    public static final int LITERALS = 256;

    /**
     * The text parts of one CATENATE, which are held in memory. Mail clients send new attachments
     * in such parts. RFC 4469
     */
    public static final int CATENATED_TEXTS = 65 * 1024 * 1024;

    /** The parts of one CATENATE: each part of a stored message takes three calls. RFC 4469 */
    public static final int CATENATED_PARTS = 1_000;

    /** A non-synchronizing literal before login, or with LITERAL-. RFC 7888 §5 */
    public static final int LITERAL_MINUS = 4096;

    /**
     * After login, a rejected non-synchronizing literal is skipped up to this size, or with
     * LITERAL+ up to twice the maximum size of a message, if that is more; the connection ends over
     * a larger one. RFC 7888 §4
     */
    public static final int LITERAL_SKIPPED = 1024 * 1024;

    /**
     * The maximum size of a message if {@code culver.limits.message-mebibytes} is not set. RFC 7889
     * §2
     */
    public static final DataSize MESSAGE = DataSize.ofMebibytes(50);

    /**
     * The highest value that an operator can set for {@link #MESSAGE}: the mailbox service accepts
     * no larger messages.
     */
    public static final DataSize MESSAGE_MAX = DataSize.ofMebibytes(1024);

    /** Consecutive BAD responses before login, before the client is disconnected. */
    public static final int BAD_COMMANDS_BEFORE_LOGIN = 3;

    /** Consecutive BAD responses after login, before the client is disconnected. */
    public static final int BAD_COMMANDS = 20;

    /** Failed logins on one connection, before it ends. */
    public static final int FAILED_LOGINS = 3;

    /** The longest password that is checked: hashing is slow on purpose. */
    public static final int PASSWORD = 1024;

    /** The value of an annotation: the mailbox service accepts no larger ones. RFC 5464 §4.1 */
    public static final int ANNOTATION = 64 * 1024;

    /** Annotation names in one GETMETADATA or LIST: each is looked up in each mailbox. */
    public static final int ANNOTATION_NAMES = 100;

    /** The number of fields in ID. RFC 2971 §3.3 */
    public static final int ID_FIELDS = 30;

    /** The name of a field in ID. RFC 2971 §3.3 */
    public static final int ID_FIELD = 30;

    /** The value of a field in ID. RFC 2971 §3.3 */
    public static final int ID_VALUE = 1024;

    /** Characters of such a value that are logged. */
    public static final int ID_LOGGED = 60;

    /** Commands of a connection that wait; while there are so many, its socket is not read. */
    public static final int QUEUED_COMMANDS = 32;

    /** Buffers for lines and literals that an event loop keeps for reuse. */
    public static final int SPARE_BUFFERS = 128;

    /**
     * The maximum size of such a buffer: nearly all commands are shorter. The buffers of an event
     * loop take at most 1 MiB.
     */
    public static final int SPARE_BUFFER = 8 * 1024;

    /** A piece of a message on its way to the mailbox service, which accepts up to 256 KiB. */
    public static final int STREAM_PIECE = 64 * 1024;

    /** The pieces of a message that wait to be read by its command. */
    public static final int STREAM_WINDOW = 256 * 1024;

    /** The output of one step of decompression. RFC 4978 §3 */
    public static final int INFLATE_STEP = 16 * 1024;

    /** Octets decompressed for one connection before others get their turn: about 1 ms. */
    public static final int INFLATE_TURN = 512 * 1024;

    /** The time without traffic after which a connection releases its memory for compression. */
    public static final Duration COMPRESSION_IDLE = Duration.ofSeconds(5);

    /** Unsent responses; a command that writes more is blocked. */
    public static final int OUTPUT_WINDOW = 16 * 1024;

    /** The same while the client is not slow, and {@code TransferMemory} has room. */
    public static final int WIDE_OUTPUT_WINDOW = 256 * 1024;

    /**
     * The same if a fast client has filled that one, as a sync does: its command waits less often.
     */
    public static final int WIDEST_OUTPUT_WINDOW = 1024 * 1024;

    /**
     * What one call reads for a slow client, or if {@code TransferMemory} has no room for more: a
     * chunk of the store.
     */
    public static final int READ_PIECE = 128 * 1024;

    /** Messages that one call describes for a slow client. */
    public static final int DESCRIBED_FOR_SLOW = 32;

    /** What a command holds while it waits for a slow client: a piece, and the unsent responses. */
    public static final int SLOW_DOWNLOAD = READ_PIECE + 2 * OUTPUT_WINDOW;

    /** What an upload holds at most: its window, and a piece on its way. */
    public static final int UPLOAD = STREAM_WINDOW + STREAM_PIECE;

    /**
     * The octets that one FETCH may read of a message without sending them, beside 16 times its
     * size.
     */
    public static final int UNSENT_READS = 16 * 1024 * 1024;

    /**
     * How long one command may compare names with patterns. Usual ones take milliseconds for the
     * most mailboxes.
     */
    public static final Duration MATCHING = Duration.ofSeconds(5);

    /** The octets of one message that FETCH buffers; larger ranges are streamed in pieces. */
    public static final int BUFFERED_MESSAGE = 256 * 1024;

    /** The same for a fast client's download of several messages, within {@code TransferMemory}. */
    public static final int LEASED_MESSAGE = 2 * 1024 * 1024;

    /** Accounts of others with mailboxes that NOTIFY watches for one session. */
    public static final int NOTIFY_ACCOUNTS = 100;

    /** Messages that COPY can add to another account: it accepts no more at once. */
    public static final int COPIED_TO_ACCOUNT = 1_000;

    /** Messages that MOVE adds to another account before it removes them. */
    public static final int MOVED_TO_ACCOUNT = 100;

    /** Accounts of others that one command reads at the same time. */
    public static final int ACCOUNTS_AT_ONCE = 16;

    /** Mailboxes whose status one call returns. */
    public static final int STATUSES = 500;

    /** Ranges of octets that one call reads. */
    public static final int READ_RANGES = 1_000;

    /** The total size of the messages whose metadata is held in memory for one call. */
    public static final int DESCRIBED_MESSAGES = 2 * 1024 * 1024;

    /** How long a client may stop reading, or pause while it sends a message. */
    public static final Duration STALL = Duration.ofMinutes(5);

    /**
     * What the kernel may hold back for a client. It would take megabytes, and a slow reader would
     * seem to have stopped.
     */
    public static final long UNSENT_OCTETS = 128 << 10;

    /** The interval of checks whether the files of certificates have changed. */
    public static final Duration CERTIFICATE_CHECK = Duration.ofSeconds(10);

    /**
     * What a load balancer may add to the addresses in a PROXY header, such as the name in the
     * client's certificate.
     */
    public static final int PROXY_EXTENSIONS = 4 * 1024;

    /** The time for a client to send its ClientHello, and for a load balancer's PROXY header. */
    public static final Duration TLS_CLIENT_HELLO = Duration.ofSeconds(10);

    /** The time for the rest of the TLS handshake. */
    public static final Duration TLS_HANDSHAKE = Duration.ofSeconds(10);

    /** The time from connecting to logging in, whatever the client sends. */
    public static final Duration LOGIN = Duration.ofSeconds(60);

    /** The time without a command after which a client is disconnected. RFC 9051 §5.4 */
    public static final Duration AUTOLOGOUT = Duration.ofMinutes(30);

    /** The interval of responses to a client in IDLE: routers drop connections without traffic. */
    public static final Duration HEARTBEAT = Duration.ofMinutes(2);

    /** The interval of writes to a client that has closed its sending side, to see if it reads. */
    public static final Duration CLIENT_PROBE = Duration.ofSeconds(1);

    /** How long the last responses may take to be sent before a connection is closed anyway. */
    public static final Duration LINGER = Duration.ofSeconds(10);

    /** New connections of one client: mail programs open about five at once. */
    public static final int CONNECTIONS_PER_MINUTE = 120;

    /** All unauthenticated connections, if the memory has room for them. */
    public static final int CONNECTIONS_BEFORE_LOGIN = 5_000;

    /** The buffers that one of them can fill. */
    public static final int BEFORE_LOGIN_OCTETS = 48 * 1024;

    /** The connections of a user: mail programs keep about five on each device. */
    public static final int CONNECTIONS_PER_USER = 100;

    /** The connections of a user from one address. */
    public static final int CONNECTIONS_PER_USER_AND_ADDRESS = 40;

    /**
     * At these limits, a connection gives way that has been silent for this long, and does not wait
     * for news.
     */
    public static final Duration SILENT = Duration.ofMinutes(2);

    /** The commands of a user over a longer time. */
    public static final int COMMANDS_PER_SECOND = 100;

    /** Commands of a user without delay: enough to synchronize many mailboxes. */
    public static final int COMMAND_BURST = 1_000;

    /** Searches of a user at the same time: each may read all of the user's mail. */
    public static final int SEARCHES_PER_USER = 2;

    /** The heap of an idle connection. */
    public static final int CONNECTION_OCTETS = 5 * 1024;

    /** The heap of a client whose connections or users are counted. */
    public static final int CLIENT_OCTETS = 512;

    /** How long users are watched for alarms about misuse. */
    public static final Duration ALARM_PERIOD = Duration.ofDays(1);

    /**
     * An alarm is raised when one user downloads this much within {@link #ALARM_PERIOD}: most
     * accounts are smaller.
     */
    public static final DataSize ALARMING_DOWNLOAD = DataSize.ofMebibytes(5 * 1024);

    /** How long the users who log in from an address are remembered. */
    public static final Duration ADDRESS_MEMORY = Duration.ofDays(30);

    /** Uncached messages of a FETCH from which on they are cached only if it is repeated. */
    public static final int FETCH_CACHE_DOWNLOAD = 100;

    /** An item in that cache; larger ones are not cached. */
    public static final int FETCH_CACHE_ITEM = 64 * 1024;

    /** A key in that cache: mail programs request up to 30 header fields. */
    public static final int FETCH_CACHE_KEY = 1024;

    /** The delay before the announcement of changes is retried after the service has failed. */
    public static final Duration ANNOUNCEMENT_RETRY = Duration.ofSeconds(1);

    /** Responses about changes that are shared between sessions: together at most 20 MiB. */
    public static final int SHARED_ANSWERS = 1024;

    /** Flags, ranges, keywords, events and names in such a response. */
    public static final int SHARED_ANSWER_PARTS = 256;

    /** A session's own changes that may still be announced to it. */
    public static final int OWN_OPERATIONS = 64;

    /** The interval of notices to a client that waits for a long command. */
    public static final Duration PROGRESS = Duration.ofSeconds(10);

    /** How long a SEARCH waits for others of the user before it is rejected. */
    public static final Duration SEARCH_WAIT = Duration.ofSeconds(30);

    /**
     * The deadline of a search: longer than the limit of the services, whose error gives a reason.
     */
    public static final Duration SEARCH = Duration.ofSeconds(36);

    /** Calls of a search whose index is being built. Each waits five seconds, so five minutes. */
    public static final int INDEX_WAITS = 60;

    /** The first delay before a broken stream of changes is restarted; it doubles each time. */
    public static final Duration WATCH_PAUSE_MIN = Duration.ofMillis(100);

    /** The longest such delay. */
    public static final Duration WATCH_PAUSE_MAX = Duration.ofSeconds(5);

    /** The interval of checks whether grants must be renewed. */
    public static final Duration GRANT_CHECK = Duration.ofSeconds(10);

    /** Grants that one call renews: what the mailbox service accepts. */
    public static final int RENEWED_GRANTS = 200;

    /** Requests to end sessions that are remembered, for logins in progress. */
    public static final int REMEMBERED_ENDS = 1_000;

    /** Sessions in one message to an operator: about 100 octets each. */
    public static final int LISTED_SESSIONS = 500;

    /** How long a command may continue after its session had to end. */
    public static final Duration LAST_COMMAND = Duration.ofMillis(500);

    /**
     * The same after an access token has expired: enough for a large upload, and within the grant.
     */
    public static final Duration LAST_COMMAND_OF_TOKEN = Duration.ofMinutes(5);

    /**
     * The depth of search keys, without OR and parentheses around one key: they are evaluated
     * recursively. RFC 9051 §6.4.4
     */
    public static final int SEARCH_DEPTH = 32;

    /** The keys of one SEARCH; to search for more messages, clients can use a set of UIDs. */
    public static final int SEARCH_KEYS = 1_000;

    /** Mailboxes in one ESEARCH: each takes up to two calls. RFC 7377 §2.4 */
    public static final int SEARCHED_MAILBOXES = 2_000;

    /** Searches of a session that are kept up to date: each is repeated after a change. */
    public static final int SEARCH_CONTEXTS = 8;

    /** Results of a SORT that is kept up to date: each takes about 20 octets. */
    public static final int SORT_CONTEXT_RESULTS = 50_000;

    /** How long the last commands may take when the server stops. */
    public static final Duration DRAIN = Duration.ofSeconds(10);

    /** Mailboxes in one NOTIFY: an idle session holds up to 1 KiB for each. RFC 5465 §3.1 */
    public static final int NOTIFY_NAMES = 256;

    /** The shortest time between two notifications under NOTIFY, to coalesce changes. */
    public static final Duration NOTIFY_INTERVAL = Duration.ofMillis(50);

    /** Messages that a session of POP3 shows, the newest ones: each takes 16 octets. */
    public static final int MAILDROP = 250_000;

    /**
     * Octets that a session of POP3 reads ahead of a client that loads one message after another.
     */
    public static final int READ_AHEAD = 512 * 1024;

    /**
     * Commands of POP3 for each message that do not count against the user's rate: LIST, UIDL, TOP,
     * RETR and DELE. IMAP needs one command for all messages.
     */
    public static final int COMMANDS_PER_MESSAGE = 5;

    /** The smallest batch of UIDBATCHES. RFC 10022 §3.1.3 */
    public static final int UID_BATCH_MIN = 500;

    /** Patterns in one LIST. RFC 9051 §6.3.9.3 */
    public static final int LIST_PATTERNS = 100;

    private FrontendLimits() {}
}
