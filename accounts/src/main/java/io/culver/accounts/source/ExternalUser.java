package io.culver.accounts.source;

import io.culver.model.GroupName;
import io.culver.model.LoginName;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A user whom another system has authenticated.
 *
 * @param login the login name of their account
 * @param getsAccount whether an account is created if they have none
 * @param expires when their session must end; empty for never
 * @param groups all groups that they are in; empty if the other system does not decide about
 *     groups. {@link GroupName#UNKNOWN} stands for those that it has left out
 * @param authenticated when the user last proved who they are, if an ID token has that time
 * @param entry the id of their LDAP entry, which no later entry gets; an empty text if it is
 *     withheld
 * @param subject the same at an OpenID provider
 * @param passwordChanged as {@link PasswordStamp#changed}
 */
public record ExternalUser(
        LoginName login,
        boolean getsAccount,
        Optional<Instant> expires,
        Optional<Set<GroupName>> groups,
        Optional<Instant> authenticated,
        Optional<String> entry,
        Optional<LinkedSubjects.Subject> subject,
        Instant passwordChanged) {
    public ExternalUser {
        groups = groups.map(Set::copyOf);
    }

    public ExternalUser(
            LoginName login,
            boolean getsAccount,
            Optional<Instant> expires,
            Optional<Set<GroupName>> groups) {
        this(
                login,
                getsAccount,
                expires,
                groups,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                PasswordStamp.UNSTATED);
    }

    /** A user whose session need not end, and whose groups are Culver's. */
    public ExternalUser(LoginName login, boolean getsAccount) {
        this(login, getsAccount, Optional.empty(), Optional.empty());
    }

    public ExternalUser authenticatedAt(Optional<Instant> time) {
        return new ExternalUser(
                login, getsAccount, expires, groups, time, entry, subject, passwordChanged);
    }

    public ExternalUser withEntry(Optional<String> id) {
        return new ExternalUser(
                login, getsAccount, expires, groups, authenticated, id, subject, passwordChanged);
    }

    public ExternalUser withSubject(Optional<LinkedSubjects.Subject> id) {
        return new ExternalUser(
                login, getsAccount, expires, groups, authenticated, entry, id, passwordChanged);
    }

    public ExternalUser withPasswordOf(Instant time) {
        return new ExternalUser(
                login, getsAccount, expires, groups, authenticated, entry, subject, time);
    }
}
