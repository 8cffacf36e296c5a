package io.culver.lmtp.limits;

import java.time.Duration;

/** The bounds of the servers that answer an MTA's questions: logins and lookups. */
public final class QuestionLimits {
    /** Connections to each server. Postfix has up to 100 processes a service, with two each. */
    public static final int CONNECTIONS = 1000;

    /** Octets that are received at once: most requests are shorter. */
    public static final int RECEIVED = 2048;

    /**
     * Octets of a line with a login, as the protocol expects. Postfix accepts 12,288 of a client.
     */
    public static final int AUTH_LINE = 16 * 1024;

    /** Logins in progress on one connection. Postfix and Exim have one at a time. */
    public static final int LOGINS = 2000;

    /**
     * Octets that the logins of a connection may hold while they wait for their clients; beyond it,
     * the oldest ends. Postfix does not report that a client has left.
     */
    public static final int WAITING = 256 * 1024;

    /** What a login counts towards {@link #WAITING} besides its lines. */
    public static final int LOGIN_OCTETS = 1024;

    /** Responses of a client that wait for their login: no mechanism takes more. */
    public static final int RESPONSES = 4;

    /** Octets of a socketmap request, or of a line of a policy request: addresses are shorter. */
    public static final int LOOKUP = 2048;

    /** Octets of a socketmap reply that Postfix accepts: socketmap_table(5). */
    public static final int REPLY = 100_000;

    /** Digits of the length of a socketmap request. */
    public static final int LENGTH_DIGITS = 6;

    /** The pause after a connection could not be accepted, such as for lack of file handles. */
    public static final Duration ACCEPT_PAUSE = Duration.ofMillis(100);

    /** How long a stopping server waits for the threads of its connections. */
    public static final Duration STOP = Duration.ofSeconds(5);

    private QuestionLimits() {}
}
