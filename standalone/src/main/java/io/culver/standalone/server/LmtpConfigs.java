package io.culver.standalone.server;

import io.culver.file.PrivateFiles;
import io.culver.file.TemporaryDirectory;
import io.culver.lmtp.LmtpConfig;
import io.culver.lmtp.relay.RelayServer;
import io.culver.model.DataSize;
import io.culver.model.NameForm;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.FilterSettings;
import io.culver.standalone.config.LimitSettings;
import io.culver.standalone.config.LmtpSettings;
import io.culver.standalone.config.NumberRange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Makes the LMTP server's configuration from {@code culver.lmtp}. */
final class LmtpConfigs {
    private LmtpConfigs() {}

    static LmtpConfig config(
            LmtpSettings settings,
            FilterSettings filters,
            LimitSettings limits,
            NameForm names,
            Path data,
            BooleanSupplier isStorePlain)
            throws IOException {
        int mebibytes =
                NumberRange.between(
                        1, 1024, "culver.limits.message-mebibytes", limits.messageMebibytes());
        String host = hostName();
        return new LmtpConfig(
                address(settings),
                Optional.of(settings.socket()).filter(it -> !it.isEmpty()).map(Path::of),
                host,
                DataSize.ofMebibytes(mebibytes),
                names,
                new TemporaryDirectory(
                        PrivateFiles.createDirectories(data.resolve("incoming")), isStorePlain),
                ImapConfigs.networks(
                        "culver.lmtp.proxy-protocol-from", settings.proxyProtocolFrom()),
                ImapConfigs.networks("culver.lmtp.xclient-from", settings.xclientFrom()),
                settings.rejectOverQuota(),
                FilterConfigs.config(filters, host));
    }

    /** The MTA for mail that Sieve scripts and JMAP clients send. */
    static Optional<RelayServer> relay(LmtpSettings settings, PrivateNetworks networks) {
        return Optional.of(settings.relay())
                .filter(it -> !it.isEmpty())
                .map(it -> Addresses.parseHost("culver.lmtp.relay", it))
                .map(it -> new RelayServer(it, relayTls(settings.relayAuthority()), networks));
    }

    private static Optional<Supplier<SSLContext>> relayTls(String authority) {
        try {
            return authority.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ClientTls(Path.of(authority), Optional.empty()));
        } catch (IOException e) {
            throw new ConfigurationException("culver.lmtp.relay-authority: " + e.getMessage(), e);
        }
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    private static Optional<InetSocketAddress> address(LmtpSettings settings) {
        if (!settings.address().equals("none")) {
            return Optional.of(Addresses.of("culver.lmtp", settings.address(), settings.port()));
        }
        if (settings.socket().isEmpty()) {
            throw new ConfigurationException("culver.lmtp.address is none: set culver.lmtp.socket");
        }
        return Optional.empty();
    }
}
