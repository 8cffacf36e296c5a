package io.culver.perf.day;

/**
 * Something else than a positive response.
 *
 * @param text the command and the server's words, or the error of the connection
 */
public record Incident(Kind kind, String text) {
    /** How bad it is. */
    public enum Kind {
        /** NO, BAD or an LMTP error; or no server accepted the connection. */
        REFUSED,
        /** The connection ended or hung without notice. The client repeats its command. */
        LOST,
        /** The command was never sent: earlier ones kept the client busy for too long. */
        ABANDONED,
        /** The server ended a session by BYE or 421, as it may. The client reconnects. */
        BYE
    }
}
