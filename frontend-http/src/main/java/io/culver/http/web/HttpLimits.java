package io.culver.http.web;

import java.time.Duration;

/** The bounds of the HTTP front end. */
public final class HttpLimits {
    /** The arguments of a call: enough for the largest Sieve script. */
    public static final int JSON_OCTETS = 3 * 1024 * 1024;

    /** Larger arguments are read only for a valid token. */
    public static final int SMALL_JSON_OCTETS = 64 * 1024;

    /** Calls of one address that are refused for their token. Each costs a read of the store. */
    public static final int WRONG_TOKENS_PER_SECOND = 20;

    /** Requests of one address for the console, which may be those of a whole office. */
    public static final int PAGES_PER_SECOND = 200;

    /** Tokens and addresses whose calls are counted: about 200 octets each. */
    static final int COUNTED = 50_000;

    public static final int CONNECTIONS = 10_000;

    /** The heap of a connection with an event stream and its login. */
    public static final int STREAM_OCTETS = 48 * 1024;

    /** The heap of a connection with small arguments or a form. */
    public static final int CONNECTION_OCTETS = STREAM_OCTETS + SMALL_JSON_OCTETS;

    /** Of one address, unless it is a trusted proxy. */
    public static final int CONNECTIONS_OF_ADDRESS = 500;

    /**
     * The time for a client to send the head of its next request, or the next part of a body. Load
     * balancers keep idle connections for a minute, and fail if the server closes one first.
     */
    public static final Duration PATIENCE = Duration.ofSeconds(75);

    /**
     * What a download to a slow client holds. A larger response that is in memory counts with its
     * size.
     */
    public static final int DOWNLOAD_OCTETS = 160 * 1024;

    /** More than the kernel buffers for a connection, so a slow client takes this much at once. */
    public static final int KERNEL_OCTETS = 8 << 20;

    /** What an upload holds at most on its way to a mailbox node. */
    public static final int UPLOAD_OCTETS = 320 * 1024;

    private HttpLimits() {}
}
