package io.culver.proto.client;

import java.time.Duration;

/** The bounds of calls to the mailbox service. */
public final class CallLimits {
    /** The deadline of a call that is answered from memory, or by one commit. */
    public static final Duration CALL = Duration.ofSeconds(10);

    /**
     * The deadline of a call that streams a mailbox or a message, at the speed of a slow client.
     */
    public static final Duration STREAM = Duration.ofHours(1);

    /**
     * How long a stream waits for its next response: longer than a search, or a read from both
     * buckets. The time that its consumer takes does not count.
     */
    static final Duration SILENCE = Duration.ofSeconds(40);

    /** The largest gRPC message, in octets. The longest list of mailboxes must fit. */
    public static final int MESSAGE = 32 * 1024 * 1024;

    /**
     * What gRPC buffers for a stream whose receiver does not read, outside the heap. Left to
     * itself, it would raise that to 8 MiB.
     */
    public static final int STREAM_WINDOW = 1024 * 1024;

    /** Attempts of a call, including the first; progress of a stream resets the count. */
    static final int ATTEMPTS = 5;

    /** The time after which no further attempt begins: enough for three that time out. */
    static final Duration ATTEMPTS_TIME = Duration.ofSeconds(25);

    /** The pause before the second retry; it doubles with each further one. The first has none. */
    static final Duration FIRST_PAUSE = Duration.ofMillis(50);

    /** The longest time to wait that a call waits itself. Longer ones are left to the client. */
    static final Duration OVERLOAD_PAUSE = Duration.ofSeconds(2);

    /** Retries of one call that an overloaded node refuses. */
    static final int OVERLOAD_RETRIES = 2;

    /** Calls that earn one retry of a refused call. */
    static final int CALLS_PER_RETRY = 10;

    /** Retries of refused calls that can be saved up, for a node that stalls for a moment. */
    static final int RETRY_BURST = 500;

    /**
     * An upload that is held in memory, so that it can be repeated at another node: nearly all
     * messages are smaller.
     */
    public static final int REPEATABLE_UPLOAD = 256 * 1024;

    private CallLimits() {}
}
