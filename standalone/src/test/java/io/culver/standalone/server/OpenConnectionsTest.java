package io.culver.standalone.server;

import static io.culver.proto.trust.ProcessRole.FRONTEND_IMAP;
import static io.culver.proto.trust.ProcessRole.MAILBOX;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.LogInResponse;
import io.culver.proto.trust.ProcessRole;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of an open connection between processes when its certificates lose their trust. */
class OpenConnectionsTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String CLOSED = "the certificate that opened it is no longer valid";

    @TempDir private Path folder;

    private final Instant now = Instant.now();
    private final LoggedLines log = new LoggedLines("TEXT");
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Closers closers = new Closers();
    private final BlockingQueue<StreamObserver<LogInResponse>> arrived =
            new LinkedBlockingQueue<>();

    @BeforeEach
    void listen() {
        log.listen();
    }

    @AfterEach
    void stop() {
        closers.close();
        log.leave();
        threads.close();
    }

    /**
     * The other process keeps its old certificate and trusts both authorities, as a thief would.
     */
    @ParameterizedTest
    @EnumSource(names = {"MAILBOX", "FRONTEND_IMAP"})
    void eitherEndCutsOffAProcessOfARemovedAuthority(ProcessRole renewed) throws Exception {
        TrustedProcesses cluster = TrustedProcesses.in(folder.resolve("old"), now);
        TrustedProcesses next = TrustedProcesses.in(folder.resolve("new"), now);
        trustBoth(cluster, next);
        ManagedChannel channel = connect(cluster);
        Future<LogInResponse> endless = beginCall(channel);

        moveFiles(next, cluster, renewed);

        assertEquals(Status.Code.UNAVAILABLE, failureOf(endless));
        log.await(CLOSED, "trust anchors");
        assertEquals(Status.Code.UNAVAILABLE, failureOf(call(channel)));
    }

    @Test
    void renewedProcessesConnectAgain() throws Exception {
        TrustedProcesses cluster = TrustedProcesses.in(folder.resolve("old"), now);
        TrustedProcesses next = TrustedProcesses.in(folder.resolve("new"), now);
        ManagedChannel channel = connect(cluster);
        Future<LogInResponse> endless = beginCall(channel);

        moveFiles(next, cluster, MAILBOX);
        moveFiles(next, cluster, FRONTEND_IMAP);

        assertEquals(Status.Code.UNAVAILABLE, failureOf(endless));
        Future<LogInResponse> again =
                stub(channel).withWaitForReady().logIn(LogInRequest.getDefaultInstance());
        answer();
        assertEquals(LogInResponse.getDefaultInstance(), again.get());
    }

    /**
     * Also shows that a renewal closes nothing: the reason is the end of the first certificates.
     */
    @Test
    @Tag("slow")
    void aConnectionEndsWithItsCertificate() throws Exception {
        Instant end = Instant.now().plusSeconds(15);
        TrustedProcesses cluster = TrustedProcesses.in(folder, end.minus(Duration.ofDays(365)));
        Future<LogInResponse> endless = beginCall(connect(cluster));

        TrustedProcesses.in(folder, now);

        assertEquals(Status.Code.UNAVAILABLE, failureOf(endless));
        log.await(CLOSED, "NotAfter");
        assertFalse(Instant.now().isBefore(end.minusSeconds(1))); // certificates have whole seconds
    }

    private static void trustBoth(TrustedProcesses cluster, TrustedProcesses next)
            throws IOException {
        for (ProcessRole role : List.of(MAILBOX, FRONTEND_IMAP)) {
            Path file = cluster.files(role).authority();
            Files.writeString(
                    file, Files.readString(file) + Files.readString(next.files(role).authority()));
        }
    }

    private static void moveFiles(TrustedProcesses from, TrustedProcesses to, ProcessRole role)
            throws IOException {
        for (String name : List.of("certificate.pem", "key.pem", "authority.pem")) {
            Files.move(
                    from.files(role).authority().resolveSibling(name),
                    to.files(role).authority().resolveSibling(name),
                    StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Starts a mailbox node that answers only when told to, and returns a front end's channel. */
    private ManagedChannel connect(TrustedProcesses cluster) throws IOException {
        var directory =
                new DirectoryGrpc.DirectoryImplBase() {
                    @Override
                    public void logIn(
                            LogInRequest request, StreamObserver<LogInResponse> response) {
                        arrived.add(response);
                    }
                };
        Server node =
                GrpcServers.network(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        closers.add(cluster.tls(MAILBOX, now)).server(false),
                        List.of(directory.bindService()),
                        threads);
        closers.add(node::shutdownNow);
        ManagedChannel channel =
                GrpcServers.networkChannel(
                                "127.0.0.1:" + node.getPort(),
                                closers.add(cluster.tls(FRONTEND_IMAP, now)).channel(MAILBOX))
                        .build();
        closers.add(channel::shutdownNow);
        return channel;
    }

    private Future<LogInResponse> beginCall(ManagedChannel channel) throws InterruptedException {
        Future<LogInResponse> call = call(channel);
        var _ = awaitCall();
        return call;
    }

    private void answer() throws InterruptedException {
        StreamObserver<LogInResponse> response = awaitCall();
        response.onNext(LogInResponse.getDefaultInstance());
        response.onCompleted();
    }

    private StreamObserver<LogInResponse> awaitCall() throws InterruptedException {
        return requireNonNull(
                arrived.poll(DEADLINE.toSeconds(), TimeUnit.SECONDS), "no call has arrived");
    }

    private static Future<LogInResponse> call(ManagedChannel channel) {
        return stub(channel).logIn(LogInRequest.getDefaultInstance());
    }

    private static DirectoryGrpc.DirectoryFutureStub stub(ManagedChannel channel) {
        return DirectoryGrpc.newFutureStub(channel)
                .withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    private static Status.Code failureOf(Future<LogInResponse> call) {
        return Status.fromThrowable(assertThrows(ExecutionException.class, call::get)).getCode();
    }
}
