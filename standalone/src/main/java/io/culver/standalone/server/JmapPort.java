package io.culver.standalone.server;

import io.culver.file.FileHandles;
import io.culver.file.HandleShare;
import io.culver.http.netty.HttpPort;
import io.culver.http.web.HttpLimits;
import io.culver.imap.ImapFrontend;
import io.culver.imap.base.HttpLogins;
import io.culver.jmap.JmapFrontend;
import io.culver.jmap.OauthDiscovery;
import io.culver.model.BindFailure;
import io.culver.model.DataSize;
import io.culver.runtime.memory.HeapShare;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.JmapSettings;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.netty.SharedGate;
import io.culver.standalone.server.netty.SharedTls;
import io.micronaut.http.server.exceptions.ServerStartupException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Serves JMAP beside IMAP, from {@code culver.jmap}. */
final class JmapPort {
    static final String NAME = "jmap";

    private JmapPort() {}

    static void listen(ProcessParts process, ImapFrontend imap, DataSize largestMessage) {
        Settings settings = process.settings();
        JmapSettings jmap = settings.jmap();
        InetSocketAddress address =
                Addresses.of("culver.jmap", settings.imap().address(), jmap.port());
        if (imap.certificates().isEmpty()
                && !address.getAddress().isLoopbackAddress()
                && jmap.proxies().isEmpty()) {
            throw new ConfigurationException(
                    "culver.imap.address is "
                            + address.getHostString()
                            + ", where JMAP needs TLS: give --certificate and --key");
        }
        HandleShare clients = FileHandles.OF_THIS_PROCESS.clients();
        var config =
                new HttpPort.Config(
                        address,
                        imap.certificates().map(SharedTls::new),
                        jmap.proxies(),
                        HttpLimits.PATIENCE,
                        Math.min(
                                // Connections without a login must not lock out mail programs.
                                Math.min(jmap.checkedConnections(), clients.size() / 4 * 3),
                                HeapShare.JMAP_CONNECTIONS.entries(HttpLimits.STREAM_OCTETS)),
                        jmap.checkedConnectionsPerAddress());
        HttpLogins logins = imap.httpLogins();
        List<String> scopes = Identities.words(settings.oidc().scope());
        Optional<OauthDiscovery> oauth =
                logins.tokenIssuer().map(it -> new OauthDiscovery(it, scopes));
        JmapFrontend site =
                process.closers()
                        .add(
                                new JmapFrontend(
                                        logins,
                                        jmap.checkedUrl(),
                                        oauth,
                                        settings.filters().language(),
                                        largestMessage,
                                        process.clock(),
                                        process.random(),
                                        process.meters()));
        try {
            var port = new HttpPort(settings.context(), config, site, new SharedGate(clients));
            process.listens(NAME, process.closers().add(port).address());
        } catch (ServerStartupException failure) {
            throw new ConfigurationException(
                    "culver.jmap.port: " + BindFailure.text(address, failure), failure);
        }
    }
}
