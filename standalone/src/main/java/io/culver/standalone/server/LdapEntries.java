package io.culver.standalone.server;

import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.ldap.LdapPasswords;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.standalone.config.Settings;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The LDAP directory of a configuration, for a command that asks it beside the server. */
public final class LdapEntries implements AutoCloseable {
    private final Closers closers = new Closers();
    private final IdentitySources.Passwords directory;
    private volatile Optional<Exception> failure = Optional.empty();

    public LdapEntries(Map<String, Object> values) {
        try (Settings settings = Settings.of(values)) {
            directory = Identities.of(settings, Clock.systemUTC(), closers).passwords();
        }
        if (directory instanceof LdapPasswords ldap) {
            ldap.reportOutagesTo(it -> failure = Optional.of(it));
        }
    }

    /** Whether there is a directory, and a user whom it lacks has left. */
    public boolean hasAllUsers() {
        return directory.hasAllUsers();
    }

    /** False once the directory has failed: each further search would wait for its timeout. */
    public boolean lacks(Set<LoginName> names) {
        try {
            return hasAllUsers() && failure.isEmpty() && directory.entries(names).isEmpty();
        } catch (MailException away) {
            away.rethrowUnless(MailError.UNAVAILABLE);
            return false;
        }
    }

    /** Why the directory could not be asked, as its innermost cause states it. */
    public Optional<String> failure() {
        return failure.map(LdapEntries::innermost)
                .map(it -> Objects.toString(it.getMessage(), it.toString()));
    }

    private static Throwable innermost(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : innermost(cause);
    }

    @Override
    public void close() {
        closers.close();
    }
}
