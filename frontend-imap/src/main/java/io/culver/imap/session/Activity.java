package io.culver.imap.session;

/** What a session does while it waits for its next input. */
enum Activity {
    BETWEEN_COMMANDS,

    /** A command waits for the client's next line, or for the end of a delay. */
    IN_COMMAND,

    /** A command waits for the client's next line, and changes are announced meanwhile. */
    IDLE
}
