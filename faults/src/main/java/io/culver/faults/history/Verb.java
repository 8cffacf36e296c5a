package io.culver.faults.history;

/** The kind of a {@link StormCommand}. */
public enum Verb {
    LOGIN,
    /** SELECT, possibly with QRESYNC, then UID FETCH 1:* of every message. */
    SYNC,
    /** FETCH of the messages that EXISTS has announced. */
    LEARN,
    APPEND,
    STORE,
    FETCH,
    EXPUNGE,
    COPY,
    MOVE,
    SEARCH,
    NOOP,
    IDLE,
    STATUS,
    LIST,
    CREATE,
    DELETE,
    RENAME,
    /** A change of one email by JMAP. The words are its token and what it is to become. */
    JMAP_SET,
    /**
     * A fresh read by JMAP. The words are the tokens of the client's emails, each followed by what
     * it is.
     */
    JMAP_GET,
    /**
     * The words are the ids of the emails that differ between a fresh read and a cache that has
     * applied the changes.
     */
    JMAP_CHANGES,
    /** A fault injected into the cluster, not a client's command. */
    FAULT
}
