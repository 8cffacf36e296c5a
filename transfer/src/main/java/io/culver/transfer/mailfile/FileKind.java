package io.culver.transfer.mailfile;

/** What an import does with a file, as {@link Triage} decides. */
enum FileKind {
    /** A message of a Maildir: a file in {@code cur} or {@code new}. */
    MAILDIR,
    /** A message of an MH folder: its name is its number. */
    MH,
    /** Any other file with one message, such as {@code .eml}. */
    MESSAGE,
    /** A file in the place of one message that begins like an mbox file, and may have several. */
    MESSAGES,
    /** A message of Apple Mail. */
    EMLX,
    MBOX,
    /** An empty file, which may be an mbox file without messages. */
    EMPTY,
    /** An mbox file of Google Takeout with a whole account, whose labels are folders. */
    TAKEOUT,
    /** A file of a program or system, which is passed over in silence. */
    IGNORED,
    /** Not mail, or no longer. It is named. */
    SKIPPED,
    /** Mail that cannot be imported, or what is in its place. It is named and counted. */
    LEFT_OUT;

    /** Whether the file is a folder. */
    boolean isFolder() {
        return this == MBOX || this == EMPTY || this == TAKEOUT;
    }

    boolean isMail() {
        return this != IGNORED && this != SKIPPED && this != LEFT_OUT;
    }
}
