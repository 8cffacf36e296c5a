package io.culver.standalone.server;

import io.culver.file.FileHandles;
import io.culver.http.netty.RequestDeadline;
import io.culver.model.BindFailure;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.ManagementSettings;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.netty.SharedGate;
import io.micronaut.http.server.exceptions.ServerStartupException;
import io.micronaut.http.server.netty.NettyEmbeddedServer;
import io.micronaut.inject.qualifiers.Qualifiers;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.runtime.server.EmbeddedServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server for health and metrics. It runs from the beginning of the start to the end of the
 * stop, because a process that does not answer may be taken for dead and killed.
 */
final class Management implements AutoCloseable {
    /** The condition that the process accepts clients and calls. */
    static final String SERVING = "serving";

    /** The condition that the store answers. */
    static final String STORE = "store";

    /** The time for a request and its response, of which the checks take up to 5 seconds. */
    private static final Duration REQUEST_DEADLINE = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(Management.class);

    private final Settings settings;
    private final Duration deadline;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Readiness> conditions;
    private Runnable stop = () -> {};

    Management(Settings settings) {
        this(settings, REQUEST_DEADLINE);
    }

    Management(Settings settings, Duration deadline) {
        this.settings = settings;
        this.deadline = deadline;
        this.conditions =
                conditions(settings).stream()
                        .collect(
                                Collectors.toMap(
                                        Function.identity(), name -> new Readiness(name, threads)));
    }

    /**
     * What must hold before the process is ready. Mailbox and search nodes do not need each other
     * for that: where a name leads to ready nodes only, as in Kubernetes, both would wait for ever.
     */
    private static List<String> conditions(Settings settings) {
        return switch (Role.parse(settings.server().role())) {
            case ALL, MAILBOX -> List.of(SERVING, STORE);
            case SEARCH -> List.of(SERVING);
            case FRONTEND_IMAP, FRONTEND_HTTP, LMTP ->
                    List.of(SERVING, settings.mailbox().target());
        };
    }

    /**
     * Starts the server if the settings enable it. The process is not ready yet.
     *
     * @return where it listens
     */
    Optional<InetSocketAddress> start() {
        ManagementSettings http = settings.management();
        if (!http.enabled()) {
            return Optional.empty();
        }
        InetSocketAddress address =
                Addresses.of("culver.management.port", http.address(), http.port());
        conditions.forEach((name, condition) ->
                settings.context()
                        .registerSingleton(
                                HealthIndicator.class, condition, Qualifiers.byName(name)));
        EmbeddedServer server = settings.context().getBean(EmbeddedServer.class);
        ((NettyEmbeddedServer) server)
                .register(new SharedGate(FileHandles.OF_THIS_PROCESS.monitoring()));
        RequestDeadline.set(server, deadline);
        try {
            var started = (NettyEmbeddedServer) server.start();
            stop = () -> stop(started);
        } catch (ServerStartupException failure) {
            throw new ConfigurationException(
                    "culver.management.port: " + BindFailure.text(address, failure), failure);
        }
        var listening = new InetSocketAddress(address.getAddress(), server.getPort());
        threads.execute(() -> warmUp(listening));
        return Optional.of(listening);
    }

    /** Returns when the port is free. Micronaut's {@code stop()} returns earlier. */
    private static void stop(NettyEmbeddedServer server) {
        var _ = server.shutdownGracefully(); // closes the port; does not wait for connections
        var _ = server.stopServerOnly(); // waits for the thread that does so
    }

    /** Makes the first request, which loads classes for longer than many probes wait. */
    private static void warmUp(InetSocketAddress listening) {
        InetAddress host =
                listening.getAddress().isAnyLocalAddress()
                        ? InetAddress.getLoopbackAddress()
                        : listening.getAddress();
        try (var socket = new Socket(host, listening.getPort())) {
            socket.getOutputStream()
                    .write(
                            "GET /health/readiness HTTP/1.0\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            log.atDebug().setCause(e).log("Warm-up of the health checks failed");
        }
    }

    /**
     * Decides a condition, which is not met before. It is checked at each request.
     *
     * @param isMet may block; an exception or a timeout counts as {@code false}
     */
    void decide(String condition, BooleanSupplier isMet) {
        Objects.requireNonNull(conditions.get(condition), condition).decide(isMet);
    }

    @Override
    public void close() {
        stop.run();
        threads.shutdown();
    }
}
