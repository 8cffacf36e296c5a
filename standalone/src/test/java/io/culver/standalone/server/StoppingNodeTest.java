package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.LogInResponse;
import io.grpc.Context;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Calls that take longer than a node's stop fail as if the node were lost, so that they are retried
 * at another one.
 */
class StoppingNodeTest {
    private final CountDownLatch received = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() {
        server =
                GrpcServers.network(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        List.of(new Silent().bindService()),
                        threads);
        channel =
                GrpcServers.networkChannel(
                                "127.0.0.1:" + server.getPort(),
                                InsecureChannelCredentials.create())
                        .build();
    }

    @AfterEach
    void stop() throws IOException {
        channel.shutdownNow();
        server.shutdownNow();
        threads.close();
    }

    @Test
    void reportsALostNode() {
        threads.execute(() -> {
            await();
            server.shutdown();
            server.shutdownNow();
        });
        assertEquals(Status.Code.UNAVAILABLE, failure());
    }

    @Test
    void aCallThatTheCallerCancelsStaysCancelled() {
        Context.CancellableContext caller = Context.current().withCancellation();
        threads.execute(() -> {
            await();
            caller.cancel(null);
        });
        caller.run(() -> assertEquals(Status.Code.CANCELLED, failure()));
    }

    private Status.Code failure() {
        var call = DirectoryGrpc.newBlockingStub(channel);
        return assertThrows(
                        StatusRuntimeException.class,
                        () -> call.logIn(LogInRequest.getDefaultInstance()))
                .getStatus()
                .getCode();
    }

    private void await() {
        try {
            received.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Never answers. */
    private final class Silent extends DirectoryGrpc.DirectoryImplBase {
        @Override
        public void logIn(LogInRequest request, StreamObserver<LogInResponse> response) {
            received.countDown();
        }
    }
}
