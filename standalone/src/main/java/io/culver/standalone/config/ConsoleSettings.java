package io.culver.standalone.config;

import io.culver.model.MailServers;
import io.culver.node.feature.notice.NoticeConfig;
import io.culver.node.feature.notice.NoticeText;
import io.culver.node.frame.access.ConsoleConfig;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;

/** What the mailbox nodes do for the console. */
@Singleton
public record ConsoleSettings(
        @Property(name = "culver.console.address") String address,
        @Property(name = "culver.console.notice-from") int noticeFrom,
        @Property(name = "culver.console.notice-language") String noticeLanguage,
        @Property(name = "culver.console.administrators-need-second-factor")
                boolean administratorsNeedSecondFactor,
        @Property(name = "culver.console.client-id") String clientId,
        @Property(name = "culver.console.client-secret-file") String clientSecretFile,
        @Property(name = "culver.console.scope") String scope,
        @Property(name = "culver.console.accept-provider-session") boolean acceptProviderSession,
        @Property(name = "culver.console.password-help") String passwordHelp) {
    public Optional<URI> checkedAddress() {
        if (!address.matches(
                "(https://[-a-zA-Z0-9.]+|http://(localhost|127\\.0\\.0\\.1))(:[0-9]{1,5})?/?|")) {
            throw new ConfigurationException(
                    "culver.console.address is "
                            + address
                            + ": give one such as https://mail.example.org, without a path");
        }
        return Optional.of(address).filter(it -> !it.isEmpty()).map(URI::create);
    }

    public ConsoleConfig config(Optional<MailServers> servers) {
        if (!passwordHelp.matches("((https://|mailto:|tel:)[!-~]{1,500})?")) {
            throw new ConfigurationException(
                    "culver.console.password-help is "
                            + passwordHelp
                            + ": give an address that begins with https://, mailto: or tel:");
        }
        return new ConsoleConfig(
                checkedAddress(),
                administratorsNeedSecondFactor,
                Optional.of(passwordHelp).filter(it -> !it.isEmpty()),
                servers);
    }

    public Optional<NoticeConfig> notices() {
        int from = NumberRange.atLeast(0, "culver.console.notice-from", noticeFrom);
        NoticeText text =
                Stream.of(NoticeText.values())
                        .filter(it -> it.name().equalsIgnoreCase(noticeLanguage))
                        .findAny()
                        .orElseThrow(() ->
                                new ConfigurationException(
                                        "culver.console.notice-language is "
                                                + noticeLanguage
                                                + ": give en or de"));
        return checkedAddress().filter(_ -> from > 0).map(it -> new NoticeConfig(it, from, text));
    }
}
