package io.culver.standalone.server;

import io.culver.http.netty.HttpPort;
import io.culver.http.web.HttpLimits;
import io.culver.imap.ImapFrontend;
import io.culver.jmap.JmapFrontend;
import io.culver.model.BindFailure;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.JmapSettings;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.netty.SharedTls;
import io.micronaut.http.server.exceptions.ServerStartupException;
import java.net.InetSocketAddress;

/** Serves JMAP beside IMAP, from {@code culver.jmap}. */
final class JmapPort {
    static final String NAME = "jmap";

    private JmapPort() {}

    static void listen(ProcessParts process, ImapFrontend imap) {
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
        var config =
                new HttpPort.Config(
                        address,
                        imap.certificates().map(SharedTls::new),
                        jmap.proxies(),
                        HttpLimits.PATIENCE);
        JmapFrontend site =
                process.closers()
                        .add(
                                new JmapFrontend(
                                        imap.httpLogins(),
                                        jmap.checkedUrl(),
                                        process.clock(),
                                        process.random(),
                                        process.meters()));
        try {
            process.listens(
                    NAME,
                    process.closers()
                            .add(new HttpPort(settings.context(), config, site))
                            .address());
        } catch (ServerStartupException failure) {
            throw new ConfigurationException(
                    "culver.jmap.port: " + BindFailure.text(address, failure), failure);
        }
    }
}
