package io.culver.model.sieve;

/**
 * Mail that a script wants to send to one address.
 *
 * @param to empty for a rejection that only the MTA gets, which writes the bounce itself
 * @param isGlobal whether it is of a script for all users, which is neither counted nor paused
 */
public record FilterMail(Kind kind, String to, boolean isGlobal) {
    /** The command that sends it. */
    public enum Kind {
        /** {@code redirect} or {@code notify} */
        FORWARD,
        /** {@code vacation} */
        REPLY,
        /** {@code reject} or {@code ereject} */
        REJECTION
    }

    /** Whether it may be sent. */
    public enum Permit {
        GRANTED,
        /** The account is disabled or its user has left, and no administrator has confirmed it. */
        PAUSED,
        /** The account's filters have sent to too many addresses in the last hour. */
        LIMITED,
        /** The store is a restored copy, and its original may be serving. */
        REHEARSAL
    }
}
