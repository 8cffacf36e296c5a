package io.culver.lmtp.limits;

import java.time.Duration;

/** The bounds of LMTP sessions. */
public final class LmtpLimits {
    /** Connections at a time. Postfix opens up to 20 by default. */
    public static final int CONNECTIONS = 1000;

    /** Octets of a command line. RFC 5321 §4.5.3.1.4 requires at least 512. */
    public static final int LINE = 4096;

    /** Octets without a line end after which a client is disconnected. */
    public static final int ENDLESS_LINE = 1024 * 1024;

    /** Characters of a client's name, and of an address. RFC 5321 §4.5.3.1.2, §4.5.3.1.3 */
    public static final int NAME = 255;

    /**
     * Octets of a sender, which forwarders make longer. Its Return-Path must fit one line. RFC 5322
     * §2.1.1
     */
    public static final int SENDER = 980;

    /**
     * Recipients of a message; MTAs send further ones in the next transaction. RFC 5321 §4.5.3.1.10
     */
    public static final int RECIPIENTS = 1000;

    /** Recipients that one session looks up at the same time. */
    public static final int LOOKUPS = 8;

    /**
     * Unknown commands after which a client is disconnected, as it probably speaks another
     * protocol.
     */
    public static final int UNKNOWN_COMMANDS = 5;

    /** How long a client may send nothing, or not read its replies. RFC 5321 §4.5.3.2.7 */
    public static final Duration SILENCE = Duration.ofMinutes(5);

    /** Octets of a message that are held in memory; the rest is in a file. */
    public static final int IN_MEMORY = 256 * 1024;

    /** Octets that are received at once: most messages are shorter. */
    public static final int RECEIVED = 64 * 1024;

    /** Octets that are read at once from the file of a message. */
    public static final int PIECE = 64 * 1024;

    /** Lines of the reason for which a recipient refuses a message. */
    public static final int REASON_LINES = 20;

    /** Characters of each such line: a reply line has 512 with its codes. RFC 5321 §4.5.3.1.5 */
    public static final int REASON_LINE = 480;

    /** Deliveries at a time to one mailbox node, of all sessions. */
    public static final int DELIVERIES = 32;

    /** Connections to the relay for which deliveries wait. */
    public static final int RELAY_CONNECTIONS = 20;

    /** Further connections to the relay, for automatic replies. */
    public static final int REPLY_CONNECTIONS = 8;

    /** Deliveries that wait for a connection without a slot; also replies that wait for one. */
    public static final int RELAY_WAITING = 500;

    /** How long a delivery waits for a free connection to the relay. */
    public static final Duration RELAY_WAIT = Duration.ofMinutes(4);

    /** How long a stopping server waits for automatic replies. */
    public static final Duration REPLY_DRAIN = Duration.ofSeconds(5);

    /**
     * The time after the end of a message in which its deliveries may begin. MTAs wait ten minutes
     * for the replies. RFC 5321 §4.5.3.2.6
     */
    public static final Duration TRANSACTION = Duration.ofMinutes(5);

    /** How long a stopping server waits for commands in progress. */
    public static final Duration DRAIN = Duration.ofSeconds(20);

    private LmtpLimits() {}
}
