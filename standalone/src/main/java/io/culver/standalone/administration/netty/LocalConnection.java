package io.culver.standalone.administration.netty;

import io.culver.proto.client.CallLimits;
import io.culver.runtime.Waits;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A gRPC channel to a service on this machine, with a network thread of its own that ends when it
 * is closed. The threads that gRPC shares between channels live longer, and the JVM waits 300 ms
 * for them when a command ends.
 */
public final class LocalConnection implements AutoCloseable {
    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final EventLoopGroup thread =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("administration", true), NioIoHandler.newFactory());
    private final ManagedChannel channel;

    public LocalConnection(int port) {
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .maxInboundMessageSize(CallLimits.MESSAGE)
                        .eventLoopGroup(thread)
                        .channelType(NioSocketChannel.class)
                        .build();
    }

    public ManagedChannel channel() {
        return channel;
    }

    /** Waits for running calls, up to a limit. */
    @Override
    public void close() {
        channel.shutdown();
        if (!Waits.within(CLOSING, channel::awaitTermination)) {
            channel.shutdownNow();
        }
        thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
