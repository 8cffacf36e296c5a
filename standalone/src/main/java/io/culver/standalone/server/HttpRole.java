package io.culver.standalone.server;

import io.culver.file.FileHandles;
import io.culver.http.HttpFrontend;
import io.culver.http.netty.HttpPort;
import io.culver.http.web.HttpLimits;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.netty.Certificates;
import io.culver.imap.netty.TlsFiles;
import io.culver.model.BindFailure;
import io.culver.proto.routing.Nodes;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.HttpSettings;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.netty.SharedGate;
import io.culver.standalone.server.netty.SharedTls;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micronaut.http.server.exceptions.ServerStartupException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Starts the HTTP front end, from {@code culver.http}. */
final class HttpRole {
    static final String NAME = "http";

    private HttpRole() {}

    static void start(ProcessParts process, Nodes mailbox) {
        Settings settings = process.settings();
        HttpSettings http = settings.http();
        InetSocketAddress address =
                Addresses.of(
                        "culver.http",
                        http.address().isEmpty() ? settings.imap().address() : http.address(),
                        http.port());
        Optional<TlsFiles> files = tlsFiles(settings);
        if (files.isEmpty()
                && !address.getAddress().isLoopbackAddress()
                && http.proxies().isEmpty()) {
            throw new ConfigurationException(
                    "culver.http.address is "
                            + address.getHostString()
                            + ", where HTTP needs TLS: give --certificate and --key");
        }
        // In a process with all roles, the IMAP server has the metrics of certificates.
        MeterRegistry meters =
                process.role() == Role.ALL ? new SimpleMeterRegistry() : process.meters();
        Optional<Certificates> certificates =
                files.map(it ->
                        process.closers()
                                .add(
                                        new Certificates(
                                                it,
                                                FrontendLimits.CERTIFICATE_CHECK,
                                                process.clock(),
                                                meters)));
        var config =
                new HttpPort.Config(
                        address,
                        certificates.map(SharedTls::new),
                        http.proxies(),
                        HttpLimits.PATIENCE);
        var site =
                new HttpFrontend(
                        mailbox, http.checkedCallsPerSecond(), process.clock(), process.meters());
        try {
            var gate = new SharedGate(FileHandles.OF_THIS_PROCESS.http());
            var port = new HttpPort(settings.context(), config, site, gate);
            process.listens(NAME, process.closers().add(port).address());
        } catch (ServerStartupException failure) {
            throw new ConfigurationException(
                    "culver.http.port: " + BindFailure.text(address, failure), failure);
        }
    }

    /** HTTP's own certificate, or else those of IMAP. */
    private static Optional<TlsFiles> tlsFiles(Settings settings) {
        HttpSettings http = settings.http();
        if (http.certificate().isEmpty() && http.key().isEmpty()) {
            return ImapConfigs.certificate(settings.imap());
        }
        Path chain = readable("certificate", http.certificate());
        var files = new TlsFiles(chain, readable("key", http.key()), Optional.empty());
        return Optional.of(files.withForwardSecrecy(settings.imap().forwardSecrecyOnly()));
    }

    private static Path readable(String key, String file) {
        if (!Files.isRegularFile(Path.of(file)) || !Files.isReadable(Path.of(file))) {
            throw new ConfigurationException(
                    "culver.http." + key + ": cannot read the file '" + file + "'");
        }
        return Path.of(file);
    }
}
