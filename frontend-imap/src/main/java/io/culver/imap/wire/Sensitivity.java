package io.culver.imap.wire;

/** Whether a part of a command or response may be in the log of a dialogue. */
public enum Sensitivity {
    /** Keywords, numbers, flags, and the names of mailboxes and scripts. */
    HARMLESS,

    /** What is in messages, scripts, annotations and searches: logged only if asked for. */
    TEXT,

    /** What may be a password or token: never logged. */
    SECRET
}
