package io.culver.model;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Optional;

/** The session that made a change. Sessions have the names of their connections in log lines. */
public sealed interface Origin {
    Origin UNKNOWN = new Unknown();

    /** Culver itself, or a process of a version that does not record sessions. */
    record Unknown() implements Origin {}

    /**
     * A user's session. Its user, name and beginning identify it: names alone are repeated.
     *
     * @param began when the user logged in, to the millisecond
     * @param credential as in {@link io.culver.model.login.Identity}
     */
    record Login(String session, Instant began, String credential, Client client)
            implements Origin {}

    /** An LMTP session that delivered mail without a Sieve script. */
    record Delivery(String session) implements Origin {}

    /** The account's Sieve script, which ran in an LMTP session. */
    record Filter(String session) implements Origin {}

    /**
     * An operation: a command, or a call over HTTP.
     *
     * @param by the caller over HTTP; absent for a command
     * @param isUser whether the caller is the account's user, and no administrator
     * @param undoes present if its changes take back rows of the timeline
     * @param restoresFolder whether it copies a past state into a folder, so that its new contents
     *     are duplicates
     */
    record Operator(
            Optional<LoginName> by, boolean isUser, Optional<Undone> undoes, boolean restoresFolder)
            implements Origin {
        public Operator(Optional<LoginName> by, boolean isUser, Optional<Undone> undoes) {
            this(by, isUser, undoes, false);
        }

        public Operator(Optional<LoginName> by, boolean isUser) {
            this(by, isUser, Optional.empty());
        }

        /** A command on the server. */
        public Operator() {
            this(Optional.empty(), false);
        }
    }

    /**
     * The client of a login, as its front end reported it when the change was made.
     *
     * @param program from its ID command; empty without one
     * @param address absent from front ends of version 0.2
     */
    record Client(String program, Optional<InetAddress> address) {
        public static final Client UNKNOWN = new Client("", Optional.empty());
    }

    /** The first and last entry of the rows that an operation takes back, in the same log. */
    record Undone(long first, long last) {}
}
