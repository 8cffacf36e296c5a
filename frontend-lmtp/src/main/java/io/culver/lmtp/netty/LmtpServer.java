package io.culver.lmtp.netty;

import io.culver.file.FileHandles;
import io.culver.file.HandleShare;
import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.protocol.Reply;
import io.culver.lmtp.session.LmtpSession;
import io.culver.lmtp.session.SessionContext;
import io.culver.model.BindFailure;
import io.culver.model.Network;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Accepts the connections of MTAs. */
public final class LmtpServer implements AutoCloseable {
    private static final Class<BasicFileAttributes> OF_FILE = BasicFileAttributes.class;
    private static final Reply TOO_MANY =
            new Reply(Reply.CLOSING, "4.3.2", "Too many connections; try again later");

    private final HandleShare handles = FileHandles.OF_THIS_PROCESS.deliveries();
    private final SessionContext context;
    private final Transport transport;
    private final List<Network> balancers;
    private final EventLoopGroup eventLoops =
            new MultiThreadIoEventLoopGroup(NioIoHandler.newFactory());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final List<Channel> listening = new CopyOnWriteArrayList<>();

    /**
     * @param balancers networks whose connections begin with a PROXY header
     */
    public LmtpServer(
            SessionContext context,
            Transport transport,
            List<Network> balancers,
            MeterRegistry meters) {
        this.context = context;
        this.transport = transport;
        this.balancers = balancers;
        meters.gaugeCollectionSize("lmtp_connections", List.of(), connections);
    }

    /**
     * Listens on an address; port 0 stands for any free port.
     *
     * @return the address with its port
     * @throws UncheckedIOException if the server cannot listen there
     */
    public InetSocketAddress listen(InetSocketAddress address) {
        ServerBootstrap tcp =
                new ServerBootstrap()
                        .channel(NioServerSocketChannel.class)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        return (InetSocketAddress) bind(tcp, address).localAddress();
    }

    /**
     * Listens on a Unix socket, and replaces one that an earlier process left. Users who can enter
     * its directory can connect.
     *
     * @throws UncheckedIOException if the server cannot listen there
     */
    public void listen(Path socket) {
        try {
            if (Files.exists(socket) && Files.readAttributes(socket, OF_FILE).isOther()) {
                Files.delete(socket);
            }
            bind(
                    new ServerBootstrap().channel(NioServerDomainSocketChannel.class),
                    UnixDomainSocketAddress.of(socket));
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot listen on " + socket, e);
        }
    }

    private Channel bind(ServerBootstrap server, SocketAddress address) {
        ChannelFuture bound =
                server.group(eventLoops)
                        .handler(transport.newGate(handles))
                        .childOption(ChannelOption.AUTO_READ, false)
                        .childOption(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new FixedRecvByteBufAllocator(LmtpLimits.RECEIVED))
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        connect(channel);
                                    }
                                })
                        .bind(address)
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new UncheckedIOException(
                    BindFailure.text(address, bound.cause()), new IOException(bound.cause()));
        }
        listening.add(bound.channel());
        return bound.channel();
    }

    private void connect(Channel channel) {
        if (connections.size() >= LmtpLimits.CONNECTIONS || handles.isNearlyUsed()) {
            channel.writeAndFlush(Unpooled.wrappedBuffer(TOO_MANY.toBytes()))
                    .addListener(ChannelFutureListener.CLOSE);
            return;
        }
        connections.add(channel);
        if (!(channel.remoteAddress() instanceof InetSocketAddress from)) {
            serve(channel, new Transport.Client(InetAddress.getLoopbackAddress(), false));
        } else if (balancers.stream().anyMatch(it -> it.contains(from.getAddress()))) {
            transport.readProxyHeader(channel, from, it -> serve(channel, it));
        } else {
            InetAddress peer = from.getAddress();
            serve(channel, new Transport.Client(peer, transport.endsTls(peer)));
        }
    }

    private void serve(Channel channel, Transport.Client client) {
        var connection =
                new LmtpConnection(channel, transport, client.address(), LmtpLimits.SILENCE);
        channel.pipeline().addLast(connection);
        threads.execute(new LmtpSession(context, connection, client.isEncrypted())::run);
    }

    private static void stop(Channel channel) {
        LmtpConnection served = channel.pipeline().get(LmtpConnection.class);
        if (served == null) {
            var _ = channel.close(); // no PROXY header has come yet
        } else {
            served.stop();
        }
    }

    /** Stops listening, and waits a limited time for commands in progress. */
    @Override
    public void close() {
        listening.forEach(it -> it.close().syncUninterruptibly());
        // Event loops may still have to add the last clients to the connections.
        eventLoops.forEach(it -> it.submit(() -> {}).syncUninterruptibly());
        connections.forEach(LmtpServer::stop);
        connections.newCloseFuture().awaitUninterruptibly(LmtpLimits.DRAIN.toMillis());
        connections.close().awaitUninterruptibly();
        eventLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        threads.shutdown();
    }
}
