package io.culver.node.frame.api;

/** What the caller of an operation must be allowed. The operator has all rights. */
public enum Right {
    /** Nothing: not even a token is needed. */
    LOGIN,
    /** A valid token. The operation shows callers only what is theirs. */
    TOKEN,
    /** Finding and showing accounts, groups and domains. */
    LOOKUP,
    /** Changing accounts, their names, passwords and groups, and what they share. */
    ACCOUNTS,
    /** Logins, devices and connections; ending them, and resetting a second factor. */
    SESSIONS,
    /** Mailboxes with their counts and history; bringing mail back. */
    MAIL,
    /** What mail says: imports, exports, filters and events. */
    CONTENT,
    /** What concerns all domains. Administrators of some domains never have it. */
    SYSTEM,
    /**
     * Links that log users in to the console. Only administrators who were given it by name have
     * it.
     */
    LINKS,
    /** Legal holds, and the mail that they keep. Only the operator gives it, by name. */
    HOLDS
}
