package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.LogInResponse;
import io.culver.proto.trust.Caller;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.config.ServicesSettings;
import io.culver.standalone.server.netty.ServiceFiles;
import io.culver.standalone.server.netty.ServiceTls;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which processes can connect to a mailbox node. */
class ServiceTlsTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final TrustManager[] ANY_SERVER =
            InsecureTrustManagerFactory.INSTANCE.getTrustManagers();
    private static final String REFUSED = "Connection of another process is refused";

    @TempDir private Path folder;

    private final Instant now = Instant.now();
    private final Instant past = now.minus(Duration.ofDays(400));

    private final LoggedLines log = new LoggedLines("TEXT");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Directory directory = new Directory();

    @BeforeEach
    void listen() {
        log.listen();
    }

    @AfterEach
    void stop() {
        log.leave();
        threads.close();
    }

    @Test
    void identifiesCallers() throws IOException, InterruptedException {
        TrustedProcesses cluster = TrustedProcesses.in(folder, now);
        try (ServiceTls mailbox = cluster.tls(ProcessRole.MAILBOX, now);
                ServiceTls frontend = cluster.tls(ProcessRole.FRONTEND_IMAP, now)) {
            Server node = start(mailbox, false);
            assertEquals(Status.Code.OK, call(node, frontend.channel(ProcessRole.MAILBOX)));
            Caller caller = directory.caller.orElseThrow();
            assertEquals("spiffe://culver/frontend-imap", caller.name().toString());
            assertEquals(64, caller.fingerprint().length());
            stop(node);
        }
    }

    @Test
    void refusesStrangers() throws IOException, InterruptedException {
        TrustedProcesses cluster = TrustedProcesses.in(folder, now);
        TrustedProcesses others = TrustedProcesses.in(folder.resolve("others"), now);
        try (ServiceTls mailbox = cluster.tls(ProcessRole.MAILBOX, now)) {
            Server node = start(mailbox, false);
            ChannelCredentials anonymous =
                    TlsChannelCredentials.newBuilder().trustManager(ANY_SERVER).build();

            refuses(node, InsecureChannelCredentials.create(), "it does not use TLS");
            refuses(node, anonymous, "CERTIFICATE");
            refuses(node, trustingAll(others), "trust anchors");
            TrustedProcesses.in(folder, past);
            refuses(node, trustingAll(cluster), "NotAfter");
            stop(node);
        }
    }

    private static ChannelCredentials trustingAll(TrustedProcesses caller) throws IOException {
        ServiceFiles files = caller.files(ProcessRole.FRONTEND_IMAP);
        return TlsChannelCredentials.newBuilder()
                .trustManager(ANY_SERVER)
                .keyManager(files.own().chain().toFile(), files.own().key().toFile())
                .build();
    }

    private void refuses(Server node, ChannelCredentials caller, String reason)
            throws InterruptedException {
        assertEquals(Status.Code.UNAVAILABLE, call(node, caller));
        log.await(REFUSED, reason);
    }

    @Test
    void callsOnlyTheRightService() throws IOException, InterruptedException {
        TrustedProcesses cluster = TrustedProcesses.in(folder, now);
        try (ServiceTls search = cluster.tls(ProcessRole.SEARCH, now);
                ServiceTls frontend = cluster.tls(ProcessRole.FRONTEND_IMAP, now)) {
            Server node = start(search, false);
            assertEquals(
                    Status.Code.UNAVAILABLE, call(node, frontend.channel(ProcessRole.MAILBOX)));
            log.await("Node has no valid certificate", "spiffe://culver/search");
            stop(node);
        }
    }

    @Test
    void acceptsPlaintextWhileTheOperatorAllowsIt() throws IOException, InterruptedException {
        TrustedProcesses cluster = TrustedProcesses.in(folder, now);
        try (ServiceTls mailbox = cluster.tls(ProcessRole.MAILBOX, now);
                ServiceTls frontend = cluster.tls(ProcessRole.FRONTEND_IMAP, now)) {
            Server node = start(mailbox, true);
            assertEquals(Status.Code.OK, call(node, InsecureChannelCredentials.create()));
            assertEquals(Optional.empty(), directory.caller);
            assertEquals(Status.Code.OK, call(node, frontend.channel(ProcessRole.MAILBOX)));
            assertEquals(ProcessRole.FRONTEND_IMAP, directory.caller.orElseThrow().name().role());
            stop(node);
        }
    }

    /**
     * Each process can call those that are a step ahead or behind, as docs/operating/upgrading.md
     * says.
     */
    @Test
    void aClusterIsEncryptedInThreeSteps() throws IOException, InterruptedException {
        TrustedProcesses cluster = TrustedProcesses.in(folder, now);
        for (int service = 0; service <= 3; service++) {
            try (var closers = new Closers()) {
                ServiceTrust trust = trust(cluster, ProcessRole.MAILBOX, service, closers);
                var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
                Server node = start(trust.server("address", address));
                for (int caller = Math.max(0, service - 1);
                        caller <= Math.min(3, service + 1);
                        caller++) {
                    assertEquals(
                            Status.Code.OK,
                            call(
                                    node,
                                    trust(cluster, ProcessRole.FRONTEND_IMAP, caller, closers)
                                            .channel(ProcessRole.MAILBOX)),
                            "from step " + caller + " to step " + service);
                }
                stop(node);
            }
        }
    }

    private static ServiceTrust trust(
            TrustedProcesses cluster, ProcessRole role, int step, Closers closers) {
        ServiceFiles files = cluster.files(role);
        var settings =
                step == 0
                        ? new ServicesSettings("", "", "", false, false)
                        : new ServicesSettings(
                                files.own().chain().toString(),
                                files.own().key().toString(),
                                files.authority().toString(),
                                step == 2,
                                step == 1);
        return ServiceTrust.of(
                settings, role, Clock.systemUTC(), new SimpleMeterRegistry(), closers);
    }

    @Test
    void loadsRenewedCertificates() throws IOException, InterruptedException {
        TrustedProcesses cluster = TrustedProcesses.in(folder, now);
        try (ServiceTls mailbox = cluster.tls(ProcessRole.MAILBOX, now);
                ServiceTls frontend = cluster.tls(ProcessRole.FRONTEND_IMAP, now)) {
            Server node = start(mailbox, false);
            ChannelCredentials credentials = frontend.channel(ProcessRole.MAILBOX);
            assertEquals(Status.Code.OK, call(node, credentials));
            String before = directory.caller.orElseThrow().fingerprint();

            TrustedProcesses.in(folder, now);
            log.await("Certificate loaded", "spiffe://culver/frontend-imap");
            log.await("Certificate loaded", "spiffe://culver/mailbox");

            assertEquals(Status.Code.OK, call(node, credentials));
            assertNotEquals(before, directory.caller.orElseThrow().fingerprint());
            stop(node);
        }
    }

    /** As after chown, the files become usable with the same inode, time and size. */
    @Test
    void triesFilesAgainThatHaveFailed() throws IOException, InterruptedException {
        try (ServiceTls _ = TrustedProcesses.in(folder, now).tls(ProcessRole.MAILBOX, now)) {
            Path key = folder.resolve("mailbox/key.pem");
            String whole = Files.readString(key);
            Path blank = Files.writeString(folder.resolve("blank"), " ".repeat(whole.length()));
            FileTime time = Files.getLastModifiedTime(blank);
            Files.move(blank, key, StandardCopyOption.ATOMIC_MOVE);
            log.await("cannot be used and are ignored", key.toString());

            Files.writeString(key, whole, StandardOpenOption.WRITE);
            Files.setLastModifiedTime(key, time);
            log.await("Certificate loaded", key.resolveSibling("certificate.pem").toString());
        }
    }

    private Server start(ServiceTls tls, boolean acceptsPlaintext) {
        return start(tls.server(acceptsPlaintext));
    }

    private Server start(ServerCredentials credentials) {
        return GrpcServers.network(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                credentials,
                List.of(ServerInterceptors.intercept(directory, directory)),
                threads);
    }

    private static void stop(Server node) throws InterruptedException {
        node.shutdownNow().awaitTermination();
    }

    private static Status.Code call(Server node, ChannelCredentials caller) {
        ManagedChannel channel =
                GrpcServers.networkChannel("127.0.0.1:" + node.getPort(), caller).build();
        try {
            DirectoryGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS)
                    .logIn(LogInRequest.getDefaultInstance());
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    /** Remembers its last caller. */
    private static final class Directory extends DirectoryGrpc.DirectoryImplBase
            implements ServerInterceptor {
        private volatile Optional<Caller> caller = Optional.empty();

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            caller = Caller.of(call);
            return next.startCall(call, headers);
        }

        @Override
        public void logIn(LogInRequest request, StreamObserver<LogInResponse> response) {
            response.onNext(LogInResponse.getDefaultInstance());
            response.onCompleted();
        }
    }
}
