package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The spam filter that learns what users move into Junk and out of it. */
@Singleton
public record SpamSettings(
        @Property(name = "culver.spam.rspamd") String rspamd,
        @Property(name = "culver.spam.password") String password,
        @Property(name = "culver.spam.password-file") String passwordFile,
        @Property(name = "culver.spam.command") String command,
        @Property(name = "culver.spam.timeout") Duration timeout) {
    @Override
    public String toString() {
        return "SpamSettings[rspamd=%s, command=%s]".formatted(rspamd, command);
    }
}
