package io.culver.lmtp.auth;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.Identity;
import java.util.Optional;

/**
 * How a login has ended.
 *
 * @param user the account's main name if it succeeded; otherwise as the client wrote it
 * @param reason why it failed, for the log
 */
record Outcome(Kind kind, String user, Optional<AccountId> account, String reason) {
    enum Kind {
        OK,
        /** The credential is wrong. */
        FAILED,
        /**
         * The credential is right, but its domain is suspended. The client learns only of a
         * failure.
         */
        SUSPENDED,
        /** The credential was not checked, as there were too many wrong ones. */
        REJECTED,
        /** The request is malformed, or its mechanism is not accepted. */
        REFUSED,
        UNAVAILABLE,
        /** The client has not responded. */
        ABANDONED
    }

    static Outcome of(Identity identity) {
        return new Outcome(Kind.OK, identity.user().value(), Optional.of(identity.account()), "");
    }

    static Outcome of(Kind kind, String user, String reason) {
        return new Outcome(kind, user, Optional.empty(), reason);
    }

    /**
     * The line for the MTA. It does not reveal whether the user or the credential was wrong.
     * Version 1.1 of the protocol calls a temporary failure {@code temp}.
     */
    String reply(String id) {
        String temporary = "\ttemp\tcode=temp_fail\treason=";
        return switch (kind) {
                    case OK -> "OK\t" + id + "\tuser=" + user;
                    case FAILED, SUSPENDED -> "FAIL\t" + id + shownUser();
                    case REJECTED ->
                            "FAIL\t"
                                    + id
                                    + shownUser()
                                    + temporary
                                    + "Too many login attempts; try again later";
                    case UNAVAILABLE -> "FAIL\t" + id + temporary + "Try again later";
                    case REFUSED, ABANDONED -> "FAIL\t" + id + "\treason=" + reason;
                }
                + "\n";
    }

    /** Only valid names are repeated. They need no escapes, which Postfix and Exim do not read. */
    private String shownUser() {
        try {
            return "\tuser=" + new LoginName(user);
        } catch (IllegalArgumentException invalid) {
            return "";
        }
    }
}
