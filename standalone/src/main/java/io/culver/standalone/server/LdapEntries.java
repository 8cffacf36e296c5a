package io.culver.standalone.server;

import io.culver.accounts.source.IdentitySources;
import io.culver.model.LoginName;
import io.culver.standalone.config.Settings;
import java.time.Clock;
import java.util.Map;
import java.util.Set;

/** The LDAP directory of a configuration, for a command that asks it beside the server. */
public final class LdapEntries implements AutoCloseable {
    private final Closers closers = new Closers();
    private final IdentitySources.Passwords directory;

    public LdapEntries(Map<String, Object> values) {
        try (Settings settings = Settings.of(values)) {
            directory = Identities.of(settings, Clock.systemUTC(), closers).passwords();
        }
    }

    /** Whether there is a directory, and a user whom it lacks has left. */
    public boolean hasAllUsers() {
        return directory.hasAllUsers();
    }

    /** Fails with {@code UNAVAILABLE}. */
    public boolean lacks(Set<LoginName> names) {
        return hasAllUsers() && directory.entries(names).isEmpty();
    }

    @Override
    public void close() {
        closers.close();
    }
}
