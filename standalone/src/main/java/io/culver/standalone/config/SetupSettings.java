package io.culver.standalone.config;

import io.culver.model.MailServers;
import io.culver.model.PublicServer;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.util.Optional;

/** What mail programs are told when they set themselves up. */
@Singleton
public record SetupSettings(
        @Property(name = "culver.setup.imap") String imap,
        @Property(name = "culver.setup.submission") String submission) {
    public Optional<MailServers> servers() {
        return imap.isEmpty() && submission.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new MailServers(
                                server("imap", "imap", imap),
                                server("submission", "smtp", submission)));
    }

    private static PublicServer server(String key, String protocol, String url) {
        return PublicServer.parse(protocol, url)
                .orElseThrow(() ->
                        new ConfigurationException(
                                "culver.setup.%s is '%s': give one such as %ss://mail.example.org, or %s://mail.example.org for STARTTLS"
                                        .formatted(key, url, protocol, protocol)));
    }
}
