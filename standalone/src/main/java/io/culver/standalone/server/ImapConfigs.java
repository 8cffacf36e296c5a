package io.culver.standalone.server;

import static io.culver.standalone.config.NumberRange.atLeast;

import io.culver.imap.ImapConfig;
import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.netty.Proxies;
import io.culver.imap.netty.TlsFiles;
import io.culver.imap.protocol.LoginConfig;
import io.culver.model.DataSize;
import io.culver.model.NameForm;
import io.culver.model.Network;
import io.culver.model.login.ThrottleLimits;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.ImapSettings;
import io.culver.standalone.config.LimitSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Makes the front end's configuration from {@code culver.imap} and {@code culver.limits}. */
final class ImapConfigs {
    private ImapConfigs() {}

    /**
     * @param clientAuthority the file with the authorities of client certificates; empty if there
     *     is none
     */
    static ImapConfig config(
            ImapSettings settings,
            LoginConfig login,
            String clientAuthority,
            LimitSettings limits,
            ThrottleLimits throttle) {
        InetAddress address = address(settings.address());
        if (settings.insecurePlaintextLogin() && !address.isLoopbackAddress()) {
            throw new ConfigurationException(
                    "culver.imap.address is "
                            + settings.address()
                            + ": insecure plaintext login is for loopback addresses only");
        }
        Optional<TlsFiles> certificate =
                certificate(settings).map(files -> forLogins(files, login, clientAuthority));
        Proxies proxies = proxies(settings);
        if (certificate.isEmpty() && !settings.insecurePlaintextLogin() && !proxies.mayEndTls()) {
            throw new ConfigurationException(
                    "no certificate, and without TLS nobody can log in: give --certificate and"
                            + " --key (or, for tests on this machine, --insecure-plaintext-login)");
        }
        return new ImapConfig(
                address,
                OptionalInt.of(port(settings.port())),
                certificate.isPresent()
                        ? OptionalInt.of(port(settings.tlsPort()))
                        : OptionalInt.empty(),
                certificate,
                settings.insecurePlaintextLogin(),
                settings.unauthenticate(),
                settings.i18nLevel(),
                login,
                proxies,
                admission(limits, throttle),
                Timeouts.STANDARD.withHeartbeat(heartbeat(settings.heartbeat())),
                uploads(limits.messageMebibytes(), settings.literalPlus()),
                messageLimits(limits),
                drain(settings),
                NameForm.STANDARD,
                Optional.empty(),
                Pattern.compile("[,\\s]+")
                        .splitAsStream(settings.hiddenCapabilities())
                        .filter(it -> !it.isEmpty())
                        .toList());
    }

    /** Programs renew IDLE after 29 minutes at the latest. RFC 2177 */
    private static Duration heartbeat(Duration interval) {
        if (interval.toSeconds() < 10 || interval.compareTo(Duration.ofMinutes(29)) > 0) {
            throw new ConfigurationException("culver.imap.heartbeat must be 10s to 29m");
        }
        return interval;
    }

    private static Proxies proxies(ImapSettings settings) {
        return new Proxies(
                networks("culver.imap.proxy-protocol-from", settings.proxyProtocolFrom()),
                networks("culver.imap.tls-ended-by", settings.tlsEndedBy()),
                networks("culver.imap.client-address-from", settings.clientAddressFrom()));
    }

    private static DrainConfig drain(ImapSettings settings) {
        return new DrainConfig(
                atLeast(1, "culver.imap.drain-per-second", settings.drainPerSecond()),
                Duration.ofSeconds(
                        atLeast(0, "culver.imap.drain-seconds", settings.drainSeconds())));
    }

    private static UploadConfig uploads(int mebibytes, boolean isLiteralPlus) {
        return ConfigurationException.check(
                "culver.limits.message-mebibytes is " + mebibytes,
                () -> new UploadConfig(DataSize.ofMebibytes(mebibytes), isLiteralPlus));
    }

    private static MessageLimitConfig messageLimits(LimitSettings limits) {
        int perCommand =
                atLeast(0, "culver.limits.messages-per-command", limits.messagesPerCommand());
        int perSave = atLeast(0, "culver.limits.messages-per-save", limits.messagesPerSave());
        if (perCommand > 0 && perSave > 0) {
            throw new ConfigurationException(
                    "culver.limits.messages-per-command and messages-per-save are both set: set"
                            + " only one of them");
        }
        return new MessageLimitConfig(perCommand, perSave);
    }

    static AdmissionConfig admission(LimitSettings limits, ThrottleLimits throttle) {
        return new AdmissionConfig(
                networks("culver.limits.trusted-networks", limits.trustedNetworks()),
                atLeast(1, "culver.limits.connections-per-minute", limits.connectionsPerMinute()),
                atLeast(
                        1,
                        "culver.limits.connections-before-login",
                        limits.connectionsBeforeLogin()),
                atLeast(1, "culver.limits.connections-per-user", limits.connectionsPerUser()),
                atLeast(
                        1,
                        "culver.limits.connections-per-user-and-address",
                        limits.connectionsPerUserAndAddress()),
                atLeast(1, "culver.limits.commands-per-second", limits.commandsPerSecond()),
                atLeast(1, "culver.limits.command-burst", limits.commandBurst()),
                atLeast(1, "culver.limits.searches-per-user", limits.searchesPerUser()),
                AdmissionConfig.STANDARD.searchWait(),
                throttle);
    }

    static List<Network> networks(String key, String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(network -> !network.isEmpty())
                .map(it -> ConfigurationException.check(key, () -> Network.parse(it)))
                .toList();
    }

    private static InetAddress address(String text) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new ConfigurationException("culver.imap.address: no such host: " + text, e);
        }
    }

    private static int port(int port) {
        return Addresses.of("culver.imap", "127.0.0.1", port).getPort();
    }

    static Optional<TlsFiles> certificate(ImapSettings settings) {
        if (settings.certificate().isEmpty() && settings.key().isEmpty()) {
            if (!settings.certificates().isEmpty()) {
                throw new ConfigurationException(
                        "only culver.imap.certificates is set: give --certificate and --key, too, for"
                                + " clients that request no server name");
            }
            return Optional.empty();
        }
        if (settings.certificate().isEmpty() || settings.key().isEmpty()) {
            throw new ConfigurationException(
                    "only one of certificate and key is set: give both --certificate and --key");
        }
        return Optional.of(
                new TlsFiles(
                                readable(settings.certificate()),
                                readable(settings.key()),
                                Optional.of(settings.certificates())
                                        .filter(directory -> !directory.isEmpty())
                                        .map(ImapConfigs::readable))
                        .withForwardSecrecy(settings.forwardSecrecyOnly()));
    }

    private static TlsFiles forLogins(TlsFiles files, LoginConfig login, String clientAuthority) {
        TlsFiles bound = login.bindsChannels() ? files.withExportedKeys() : files;
        return clientAuthority.isEmpty()
                ? bound
                : bound.withClientAuthority(readable(clientAuthority));
    }

    private static Path readable(String text) {
        Path path = Path.of(text);
        if (!Files.isReadable(path)) {
            throw new ConfigurationException("cannot read " + path.toAbsolutePath());
        }
        return path;
    }
}
