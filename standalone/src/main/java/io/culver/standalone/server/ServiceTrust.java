package io.culver.standalone.server;

import io.culver.imap.netty.CertificateFiles;
import io.culver.proto.trust.CallerCheck;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.ServicesSettings;
import io.culver.standalone.server.netty.ServiceFiles;
import io.culver.standalone.server.netty.ServiceTls;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credentials of gRPC connections between the processes of a cluster, from {@code
 * culver.services}.
 */
final class ServiceTrust {
    private static final Logger log = LoggerFactory.getLogger(ServiceTrust.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final ServicesSettings settings;
    private final Optional<ServiceTls> tls;
    private final MeterRegistry meters;

    private ServiceTrust(
            ServicesSettings settings, Optional<ServiceTls> tls, MeterRegistry meters) {
        this.settings = settings;
        this.tls = tls;
        this.meters = meters;
    }

    /**
     * Reads the certificate of this process, if one is set.
     *
     * @throws ConfigurationException if it cannot be used
     */
    static ServiceTrust of(
            ServicesSettings settings,
            ProcessRole role,
            Clock clock,
            MeterRegistry meters,
            Closers closers) {
        if (settings.insecurePlaintext() || settings.acceptPlaintext()) {
            log.warn("Processes may call each other without TLS; see culver.services");
            Gauge.builder("culver_services_plaintext", () -> 1).register(meters);
        }
        Optional<ServiceTls> tls =
                files(settings).map(files -> closers.add(tls(files, role, clock, meters)));
        return new ServiceTrust(settings, tls, meters);
    }

    private static Optional<ServiceFiles> files(ServicesSettings settings) {
        List<Path> set =
                Stream.of(settings.certificate(), settings.key(), settings.authority())
                        .filter(file -> !file.isEmpty())
                        .map(Path::of)
                        .toList();
        return switch (set.size()) {
            case 0 -> Optional.empty();
            case 3 ->
                    Optional.of(
                            new ServiceFiles(
                                    new CertificateFiles(set.get(0), set.get(1)), set.get(2)));
            default ->
                    throw new ConfigurationException(
                            "only some of culver.services.certificate, key and authority are set:"
                                    + " set all three");
        };
    }

    private static ServiceTls tls(
            ServiceFiles files, ProcessRole role, Clock clock, MeterRegistry meters) {
        try {
            return new ServiceTls(files, role, INTERVAL, clock, meters);
        } catch (IOException unusable) {
            throw new ConfigurationException("culver.services: " + unusable.getMessage(), unusable);
        }
    }

    /**
     * For a server at this address.
     *
     * @param key the setting that has the address
     * @throws ConfigurationException if other machines could call it without TLS
     */
    ServerCredentials server(String key, InetSocketAddress address) {
        if (tls.isPresent()) {
            return tls.get().server(settings.acceptPlaintext() || settings.insecurePlaintext());
        }
        if (!settings.insecurePlaintext() && !address.getAddress().isLoopbackAddress()) {
            throw new ConfigurationException(
                    key
                            + " is "
                            + address.getHostString()
                            + ", where without TLS anybody could read all mail: set"
                            + " culver.services.certificate, key and authority, which ./culver"
                            + " certificates creates (or culver.services.insecure-plaintext: true)");
        }
        return InsecureServerCredentials.create();
    }

    /** For calls to processes of this role. */
    ChannelCredentials channel(ProcessRole service) {
        return callsWithTls()
                ? tls.orElseThrow().channel(service)
                : InsecureChannelCredentials.create();
    }

    private boolean callsWithTls() {
        return tls.isPresent() && !settings.insecurePlaintext();
    }

    /** Refuses calls of processes whose role may not make them. */
    List<ServerServiceDefinition> guarding(List<ServerServiceDefinition> services) {
        var check =
                new CallerCheck(method ->
                        meters.counter("culver_refused_calls_total", "method", method).increment());
        return services.stream()
                .map(service -> ServerInterceptors.intercept(service, check))
                .toList();
    }
}
