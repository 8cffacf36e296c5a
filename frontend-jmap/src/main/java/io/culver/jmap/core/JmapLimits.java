package io.culver.jmap.core;

import java.time.Duration;

/**
 * The bounds of JMAP at a front end. {@code EmailLimits} has those that mailbox nodes know, too.
 */
public final class JmapLimits {
    /** RFC 8620 §2 */
    public static final int REQUEST_OCTETS = 10_000_000;

    public static final int CALLS = 32;

    /** Of one user at once. */
    public static final int UPLOADS = 4;

    /** 64 MiB at 300 kbit/s. */
    public static final Duration UPLOAD_TIME = Duration.ofMinutes(30);

    /** Of one new message. */
    public static final int PARTS = 500;

    public static final int PART_DEPTH = 20;

    /**
     * What one request may read of blobs, in largest messages: a short request can name a large
     * blob many times.
     */
    public static final int BLOB_READS = 64;

    /** That a user has created or changed; each is one of the account's 100 annotations. */
    public static final int IDENTITIES = 30;

    /** Of one user at once. */
    public static final int REQUESTS = 8;

    /** Event streams and downloads of one user at once. */
    public static final int STREAMS = 100;

    /** Values, names and brackets of a request: each takes up to 100 octets of heap. */
    static final int TOKENS = 200_000;

    static final int DEPTH = 100;

    /** The time for a client to send a request's body. */
    public static final Duration BODY_TIME = Duration.ofMinutes(1);

    /** Of a request with its resolved references and its response. */
    public static final int TOTAL_OCTETS = 32 << 20;

    /**
     * In a request that has taken this much, fields that are too long for an envelope are cut. So a
     * few hostile emails cannot keep a folder from being listed.
     */
    static final int TIGHT_OCTETS = 4 << 20;

    /** What is left of such a field. */
    public static final int CUT_FIELD_OCTETS = 1024;

    /**
     * How long one request may compute for its calls that change nothing. Programs give up after
     * about a minute.
     */
    static final Duration COMPUTING = Duration.ofSeconds(30);

    /** A request leases its memory in steps of this size, and needs no lease below the first. */
    static final int LEASE_STEP = 64 << 10;

    /** Of one object, such as header fields. */
    static final int PROPERTIES = 200;

    /** Cached logins. */
    public static final int LOGINS = 100_000;

    public static final Duration LOGIN_UNUSED = Duration.ofMinutes(10);

    /** After this time, a credential is checked again: another system may have changed it. */
    public static final Duration LOGIN_AGE = Duration.ofHours(1);

    /** How long a login keeps its list of shared accounts. */
    public static final Duration ACCOUNTS_AGE = Duration.ofMinutes(5);

    /** The port and load balancers close a stream that is silent for a minute. */
    public static final Duration SILENCE = Duration.ofSeconds(30);

    private JmapLimits() {}
}
