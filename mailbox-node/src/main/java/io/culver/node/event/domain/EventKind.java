package io.culver.node.event.domain;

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
    LOST
}
