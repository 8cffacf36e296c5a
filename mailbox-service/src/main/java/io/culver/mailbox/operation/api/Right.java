package io.culver.mailbox.operation.api;

/** What the caller of an operation must be allowed. The administration token has all rights. */
public enum Right {
    /** Accounts with their names and groups. */
    ACCOUNTS,
    /** The connections of clients. */
    SESSIONS,
    /** Mailboxes and messages. */
    MAIL
}
