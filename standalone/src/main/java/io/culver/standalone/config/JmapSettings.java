package io.culver.standalone.config;

import io.culver.model.Network;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** JMAP's port. */
@Singleton
public record JmapSettings(
        @Property(name = "culver.jmap.enabled") boolean enabled,
        @Property(name = "culver.jmap.port") int port,
        @Property(name = "culver.jmap.url") String url,
        @Property(name = "culver.jmap.trusted-proxies") String trustedProxies,
        @Property(name = "culver.jmap.connections") int connections,
        @Property(name = "culver.jmap.connections-per-address") int connectionsPerAddress,
        @Property(name = "culver.jmap.recipients-per-hour") int recipientsPerHour,
        @Property(name = "culver.jmap.push-contact") String pushContact) {
    /** Apple refuses a contact whose host cannot be public. */
    private static final Pattern CONTACT =
            Pattern.compile(
                    "(?i)(mailto:[!-?A-~]+@|https://)([a-z0-9-]+\\.)+"
                            + "(?!(localhost|local|invalid|internal)([:/]|$))[a-z][a-z0-9-]+([:/][!-~]*)?");

    /** The key's value, or else a public address of this server. RFC 8292 §2.1 */
    public Optional<String> checkedPushContact(String consoleAddress) {
        if (!pushContact.isEmpty() && !CONTACT.matcher(pushContact).matches()) {
            throw new ConfigurationException(
                    "culver.jmap.push-contact: give a public address such as mailto:postmaster@example.org, not "
                            + pushContact);
        }
        return Stream.of(pushContact, url, consoleAddress)
                .filter(CONTACT.asMatchPredicate())
                .findFirst();
    }

    public int checkedConnections() {
        return NumberRange.atLeast(1, "culver.jmap.connections", connections);
    }

    public int checkedConnectionsPerAddress() {
        return NumberRange.atLeast(1, "culver.jmap.connections-per-address", connectionsPerAddress);
    }

    public int checkedRecipients() {
        return NumberRange.atLeast(0, "culver.jmap.recipients-per-hour", recipientsPerHour);
    }

    public List<Network> proxies() {
        return HttpSettings.networks("culver.jmap.trusted-proxies", trustedProxies);
    }

    /** Without a slash at its end. */
    public Optional<String> checkedUrl() {
        if (!url.matches("|https?://[^/?#{}\\s]+(/[^?#{}\\s]*)?")) {
            throw new ConfigurationException(
                    "culver.jmap.url: give an address such as https://jmap.example.org, not "
                            + url);
        }
        return Optional.of(url.replaceFirst("/$", "")).filter(it -> !it.isEmpty());
    }
}
