package io.culver.standalone.server.netty;

import io.culver.file.HandleShare;
import io.culver.imap.netty.HandleGate;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

/** Bounds the connections of a gRPC server, which has no such limit of its own. */
public final class ServerConnections {
    private static final boolean IS_NATIVE = Epoll.isAvailable();

    /** Shared by all servers, and never shut down. */
    private static final EventLoopGroup LISTENING =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("grpc-listener", true), ioHandler());

    /** Likewise. */
    private static final EventLoopGroup LOOPS =
            new MultiThreadIoEventLoopGroup(
                    new DefaultThreadFactory("grpc-server", true), ioHandler());

    private ServerConnections() {}

    private static IoHandlerFactory ioHandler() {
        return IS_NATIVE ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    public static NettyServerBuilder within(HandleShare handles, NettyServerBuilder server) {
        return server.bossEventLoopGroup(LISTENING)
                .workerEventLoopGroup(LOOPS)
                .channelFactory(() -> listener(handles));
    }

    private static ServerChannel listener(HandleShare handles) {
        ServerChannel channel =
                IS_NATIVE ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        channel.pipeline().addFirst(new HandleGate(handles));
        return channel;
    }
}
