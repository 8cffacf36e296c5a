package io.culver.node.feature.webhook.domain;

import java.util.Collection;

/** What an event reports. The names are stored. */
public enum EventKind {
    /** A message is new in the account: delivered, appended, imported or restored. */
    ARRIVED,
    FLAGGED,
    COPIED,
    MOVED,
    /** A message was expunged, or deleted with its mailbox. */
    DELETED,
    /** The account has become nearly full. */
    QUOTA,
    /** A login looks like misuse. */
    ALARM,
    /** Events were not received within the retention. Every receiver gets this kind. */
    LOST,
    /**
     * An account was added, renamed, disabled or deleted. Only receivers that name this kind get
     * it.
     */
    ACCOUNT,
    /** A task has ended. Likewise. */
    TASK,
    /** An account has got a forward or an app password. Likewise. */
    ACCESS;

    /** Whether some of these kinds are in no account's log or login history. */
    public static boolean needJournal(Collection<EventKind> kinds) {
        return kinds.contains(ACCOUNT) || kinds.contains(TASK) || kinds.contains(ACCESS);
    }
}
