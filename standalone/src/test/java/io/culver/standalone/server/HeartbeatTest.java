package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.LogInResponse;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.server.netty.ServiceTls;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls to a node that hangs fail soon; those to a slow one do not. */
@Tag("slow")
class HeartbeatTest {
    /** Longer than a node may hang. */
    private static final Duration LONG = Duration.ofSeconds(5);

    /** If this deadline ended the call, the status would not be UNAVAILABLE. */
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** An empty SETTINGS frame, the first that a server sends. RFC 9113 §3.4 */
    private static final byte[] SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

    @Test
    void aCallToANodeThatHangsFails() throws IOException {
        try (var node = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ManagedChannel channel = channel(node.getLocalPort());
            Thread.startVirtualThread(() -> acceptAndHang(node));

            var failure = assertThrows(StatusRuntimeException.class, () -> call(channel));

            assertEquals(Status.Code.UNAVAILABLE, failure.getStatus().getCode());
            channel.shutdownNow();
        }
    }

    /** Accepts a connection and reads everything, but answers nothing after its SETTINGS. */
    private static void acceptAndHang(ServerSocket node) {
        try (Socket caller = node.accept()) {
            caller.getOutputStream().write(SETTINGS);
            caller.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The node hangs after a call by TLS, or before it has answered at all. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCallByTlsToANodeThatHangsFails(boolean answersOnce, @TempDir Path folder)
            throws IOException, InterruptedException {
        TrustedProcesses processes = TrustedProcesses.in(folder, Instant.now());
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                ServiceTls mailbox = processes.tls(ProcessRole.MAILBOX, Instant.now());
                ServiceTls frontend = processes.tls(ProcessRole.FRONTEND_IMAP, Instant.now());
                var proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Server server =
                    GrpcServers.network(
                            address,
                            mailbox.server(false),
                            List.of(new Prompt().bindService()),
                            threads);
            var forwards = new AtomicBoolean(answersOnce);
            threads.execute(() -> forward(proxy, server.getPort(), forwards, threads));
            ManagedChannel channel =
                    GrpcServers.networkChannel(
                                    "127.0.0.1:" + proxy.getLocalPort(),
                                    frontend.channel(ProcessRole.MAILBOX))
                            .build();
            if (answersOnce) {
                assertEquals(LogInResponse.getDefaultInstance(), call(channel));
                forwards.set(false);
            }
            var failure = assertThrows(StatusRuntimeException.class, () -> call(channel));
            assertEquals(Status.Code.UNAVAILABLE, failure.getStatus().getCode());
            channel.shutdownNow();
            server.shutdownNow().awaitTermination();
        }
    }

    /** Forwards one connection. Octets that arrive while {@code forwards} is false are lost. */
    private static void forward(
            ServerSocket proxy, int port, AtomicBoolean forwards, Executor threads) {
        try (Socket caller = proxy.accept();
                Socket node = new Socket(InetAddress.getLoopbackAddress(), port)) {
            threads.execute(() -> copy(node, caller, forwards));
            copy(caller, node, forwards);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copy(Socket from, Socket to, AtomicBoolean forwards) {
        byte[] buffer = new byte[8192];
        try {
            int count = from.getInputStream().read(buffer);
            while (count >= 0) {
                if (forwards.get()) {
                    to.getOutputStream().write(buffer, 0, count);
                }
                count = from.getInputStream().read(buffer);
            }
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    @Test
    void aSlowCallSucceeds() throws IOException, InterruptedException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Server server =
                    GrpcServers.network(address, List.of(new Slow().bindService()), threads);
            ManagedChannel channel = channel(server.getPort());

            assertEquals(LogInResponse.getDefaultInstance(), call(channel));

            channel.shutdownNow();
            server.shutdownNow().awaitTermination();
        }
    }

    private static ManagedChannel channel(int port) {
        return GrpcServers.networkChannel("127.0.0.1:" + port, InsecureChannelCredentials.create())
                .build();
    }

    private static LogInResponse call(ManagedChannel channel) {
        return DirectoryGrpc.newBlockingStub(channel)
                .withDeadlineAfter(DEADLINE)
                .logIn(LogInRequest.getDefaultInstance());
    }

    private static final class Prompt extends DirectoryGrpc.DirectoryImplBase {
        @Override
        public void logIn(LogInRequest request, StreamObserver<LogInResponse> response) {
            response.onNext(LogInResponse.getDefaultInstance());
            response.onCompleted();
        }
    }

    /** Answers after {@link #LONG}. */
    private static final class Slow extends DirectoryGrpc.DirectoryImplBase {
        @Override
        public void logIn(LogInRequest request, StreamObserver<LogInResponse> response) {
            CompletableFuture.delayedExecutor(LONG.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        response.onNext(LogInResponse.getDefaultInstance());
                        response.onCompleted();
                    });
        }
    }
}
