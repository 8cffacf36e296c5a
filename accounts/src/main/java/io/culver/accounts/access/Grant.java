package io.culver.accounts.access;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.Identity;
import java.time.Instant;
import java.util.Set;

/**
 * Lets one front end act in one account after a user has logged in at that front end.
 *
 * @param session the name of the session's connection, as in log lines
 * @param frontEnd the name in the front end's certificate; empty if it has none
 * @param began when the login began
 */
public record Grant(
        Identity identity,
        Set<Right> rights,
        String session,
        String frontEnd,
        Instant began,
        Instant end,
        LoginBasis basis) {
    public Grant {
        rights = Set.copyOf(rights);
    }

    /** What the front end may do. */
    public enum Right {
        READ,
        /** Make changes. */
        WRITE
    }

    public AccountId account() {
        return identity.account();
    }

    public LoginName user() {
        return identity.user();
    }

    public Grant until(Instant later) {
        return new Grant(identity, rights, session, frontEnd, began, later, basis);
    }

    public Grant on(LoginBasis other) {
        return new Grant(identity, rights, session, frontEnd, began, end, other);
    }
}
