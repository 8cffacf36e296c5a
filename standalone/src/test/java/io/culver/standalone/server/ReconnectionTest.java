package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.net.ReservedPort;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

/** A channel reconnects soon after its server is back. */
class ReconnectionTest {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int TRIES = 10;

    /** Without {@link Reconnection}, gRPC would take longer for the same number of attempts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void retriesWithPausesUntilTheServerIsBack() throws IOException, InterruptedException {
        ManagedChannel channel;
        int port;
        try (var away =
                new ServerSocket(ReservedPort.next(), 50, InetAddress.getLoopbackAddress())) {
            port = away.getLocalPort();
            channel = connect(port);
            away.setSoTimeout((int) TIMEOUT.toMillis());
            long begin = System.nanoTime();
            assertEquals(TRIES, refuse(away, TRIES));
            long least = (TRIES - 1) * PAUSE.toNanos() / 2;
            assertTrue(System.nanoTime() - begin >= least, "retries without pauses");
        }
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Server back = GrpcServers.network(address, List.of(), threads);
            awaitReady(channel);
            channel.shutdownNow();
            back.shutdownNow().awaitTermination();
        }
    }

    private static ManagedChannel connect(int port) {
        ManagedChannel channel =
                GrpcServers.networkChannel("127.0.0.1:" + port, InsecureChannelCredentials.create())
                        .build();
        Reconnection.keepTrying(
                channel, PAUSE, RandomGeneratorFactory.of("L64X128MixRandom").create(20_261_123));
        var _ = channel.getState(true);
        return channel;
    }

    /** Accepts connections and closes each at once. */
    private static int refuse(ServerSocket away, int tries) throws IOException {
        for (int i = 0; i < tries; i++) {
            try {
                away.accept().close();
            } catch (SocketTimeoutException _) {
                return i;
            }
        }
        return tries;
    }

    private static void awaitReady(ManagedChannel channel) throws InterruptedException {
        ConnectivityState state = channel.getState(true);
        while (state != ConnectivityState.READY) {
            var changed = new CountDownLatch(1);
            channel.notifyWhenStateChanged(state, changed::countDown);
            assertTrue(
                    changed.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS),
                    "the channel's state did not change");
            state = channel.getState(true);
        }
    }
}
