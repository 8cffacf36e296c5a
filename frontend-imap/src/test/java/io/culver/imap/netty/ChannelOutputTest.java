package io.culver.imap.netty;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.session.DisconnectedException;
import io.culver.model.DataSize;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A response of 8 MiB over a real socket, to a client that does not read at first. */
class ChannelOutputTest {
    private final byte[] response = new byte[8 << 20];
    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final TransferMemory memory =
            new TransferMemory(DataSize.ofMebibytes(4), DataSize.ofMebibytes(2), System::nanoTime);
    private final TransferClient other = new TransferClient(memory, "other", () -> {});
    private final CountDownLatch freed = new CountDownLatch(1);

    @AfterEach
    void stop() {
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    /** Connects, and begins to write. */
    private FutureTask<Boolean> writeTo(ServerSocket client) {
        var output = new AtomicReference<ChannelOutput>();
        var waker =
                new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelWritabilityChanged(ChannelHandlerContext context) {
                        Objects.requireNonNull(output.get()).wake();
                    }
                };
        Channel channel =
                new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, OutputWindow.NARROW)
                        .option(ChannelOption.SO_SNDBUF, 64 << 10)
                        .handler(waker)
                        .connect(client.getLocalSocketAddress())
                        .syncUninterruptibly()
                        .channel();
        var out =
                new ChannelOutput(
                        channel,
                        FrontendLimits.STALL,
                        new LimitHits(new SimpleMeterRegistry()),
                        new TransferClient(memory, "phone", () -> {}));
        output.set(out);
        Runnable writing =
                () -> TransferClient.current().write(() -> out.write(response), freed::countDown);
        var task = new FutureTask<>(() -> out.during(writing), true);
        Thread.startVirtualThread(task);
        return task;
    }

    @Test
    void aSlowClientGivesUpItsLargeBuffersAndStillGetsAll()
            throws IOException, InterruptedException, ExecutionException {
        new SplittableRandom(1).nextBytes(response);
        try (var client = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Boolean> writing = writeTo(client);
            freed.await();
            eventually(() -> memory.used() == FrontendLimits.SLOW_DOWNLOAD);

            try (Socket socket = client.accept()) {
                assertArrayEquals(response, socket.getInputStream().readNBytes(response.length));
            }

            assertTrue(writing.get());
            assertEquals(0, memory.used());
            eventually(() -> other.leaseForSpeed().hold(512 << 10));
        }
    }

    @Test
    void aSlowClientBeyondTheBudgetIsDisconnected() throws IOException {
        try (var client = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            other.lease().require(memory.limit());
            ExecutionException failure =
                    assertThrows(ExecutionException.class, writeTo(client)::get);

            assertInstanceOf(DisconnectedException.class, failure.getCause());
            assertEquals(1, memory.refusals());
        }
    }

    @Test
    void aSlowClientTakesThePlaceOfASilentUserWhoHoldsTheWholeBudget()
            throws IOException, InterruptedException, ExecutionException {
        other.lease().require(memory.limit());
        other.beginWait();
        try (var client = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Boolean> writing = writeTo(client);
            eventually(() -> memory.used() == FrontendLimits.SLOW_DOWNLOAD);

            try (Socket socket = client.accept()) {
                assertArrayEquals(response, socket.getInputStream().readNBytes(response.length));
            }

            assertTrue(writing.get());
            assertFalse(other.endWait());
        }
    }
}
