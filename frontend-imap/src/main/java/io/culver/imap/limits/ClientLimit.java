package io.culver.imap.limits;

import java.util.Locale;

/** The limits that are counted when a client reaches them, as they are named in metrics. */
public enum ClientLimit {
    LINE,
    DEPTH,
    LITERAL,
    LITERALS,
    CATENATED_TEXTS,
    BAD_COMMANDS,
    FAILED_LOGINS,
    LOGIN_DELAY,
    LOGIN_SPRAYING,
    LOGIN_TIME,
    UNENCRYPTED_LOGIN,
    TLS_TIME,
    PROXY_HEADER,
    IDLE_TIME,
    STALL,
    TRANSFER_MEMORY,
    CONNECTIONS,
    CONNECTION_RATE,
    CONNECTIONS_BEFORE_LOGIN,
    CONNECTIONS_PER_USER,
    COMMAND_RATE,
    SEARCHES_PER_USER;

    /** The value of the metric's tag: lower case, with hyphens. */
    String tag() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
