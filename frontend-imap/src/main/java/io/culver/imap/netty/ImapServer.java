package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.file.FileHandles;
import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.session.Input;
import io.culver.imap.session.SessionContext;
import io.culver.model.BindFailure;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the connections of IMAP clients, on any number of addresses. */
public final class ImapServer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ImapServer.class);

    private static final byte[] TOO_MANY =
            "* BYE [LIMIT] Too many connections; wait a minute\r\n".getBytes(US_ASCII);

    private final Proxies proxies;
    private final AdmissionControl admission;
    private final ServerContext context;
    private final boolean isNative = Epoll.isAvailable();
    private final EventLoopGroup eventLoops = new MultiThreadIoEventLoopGroup(ioHandler());
    private final ExecutorService sessionThreads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Channel> listening = new CopyOnWriteArrayList<>();
    private final DrainConfig drain;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /**
     * @param proxies the programs in front of this server
     * @param drain how fast clients are disconnected when the server stops
     */
    public ImapServer(
            SessionContext sessions,
            Optional<TlsFiles> tls,
            Proxies proxies,
            AdmissionControl admission,
            Timeouts timeouts,
            UploadConfig uploads,
            DrainConfig drain,
            Clock clock,
            MeterRegistry meters) {
        this.drain = drain;
        this.proxies = proxies;
        this.admission = admission;
        this.context =
                new ServerContext(
                        sessions,
                        tls.map(files ->
                                new Certificates(
                                        files, FrontendLimits.CERTIFICATE_CHECK, clock, meters)),
                        new UnauthenticatedConnections(admission.connectionsBeforeLogin()),
                        timeouts,
                        uploads,
                        sessionThreads,
                        clock);
        meters.gaugeCollectionSize("imap_connections", List.of(), connections);
        log.atDebug().addKeyValue("transport", isNative ? "epoll" : "nio").log("Network is ready");
    }

    private IoHandlerFactory ioHandler() {
        return isNative ? LastingEpoll.factory() : NioIoHandler.newFactory();
    }

    /**
     * Listens on an address; port 0 stands for any free port.
     *
     * @param isImplicitTls whether connections begin with TLS, as on port 993
     * @return the address with its port
     * @throws UncheckedIOException if the server cannot listen there
     */
    public InetSocketAddress listen(InetSocketAddress address, boolean isImplicitTls) {
        return listen(address, isImplicitTls, context);
    }

    /** The same for clients of another protocol, with the same limits on connections. */
    public InetSocketAddress listen(
            InetSocketAddress address, boolean isImplicitTls, SessionContext sessions) {
        return listen(address, isImplicitTls, context.with(sessions));
    }

    private InetSocketAddress listen(
            InetSocketAddress address, boolean isImplicitTls, ServerContext served) {
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(eventLoops)
                        .channel(serverChannel())
                        .handler(new HandleGate(FileHandles.OF_THIS_PROCESS.clients()))
                        .option(ChannelOption.SO_BACKLOG, 1024)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, OutputWindow.NARROW)
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        limitUnsent(channel);
                                        connect(channel, isImplicitTls, served);
                                    }
                                })
                        .bind(address)
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new UncheckedIOException(
                    BindFailure.text(address, bound.cause()), new IOException(bound.cause()));
        }
        listening.add(bound.channel());
        return (InetSocketAddress) bound.channel().localAddress();
    }

    /** Only Linux has this option. */
    private void limitUnsent(Channel channel) {
        if (isNative) {
            channel.config()
                    .setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, FrontendLimits.UNSENT_OCTETS);
        }
    }

    private Class<? extends ServerSocketChannel> serverChannel() {
        return isNative ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** Those for TLS, if it is enabled. */
    public Optional<Certificates> certificates() {
        return context.certificates();
    }

    private void connect(Channel channel, boolean isImplicitTls, ServerContext served) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress from)) {
            var _ = channel.close(); // closed already
            return;
        }
        if (!proxies.isBalancer(from)) {
            admit(channel, proxies.direct(from), isImplicitTls, served)
                    .map(it -> new UnlistedProxyGuard(from.getAddress(), it::refuseProxyHeader))
                    .ifPresent(channel.pipeline()::addFirst);
            return;
        }
        connections.add(channel);
        Consumer<ProxyHeader> admitClient =
                header -> admit(channel, proxies.through(from, header), isImplicitTls, served);
        channel.pipeline().addLast(new ProxyHeaderGuard(channel, from, admitClient, context));
    }

    /** Serves the connection; empty if a limit refuses it. */
    private Optional<ImapConnection> admit(
            Channel channel, Arrival arrival, boolean isImplicitTls, ServerContext served) {
        InetAddress client = arrival.from().getAddress();
        if (!admission.hasRoomBeside(connections.size()) || !admission.mayConnect(client)) {
            refuse(channel, isImplicitTls || !served.equals(context));
            return Optional.empty();
        }
        connections.add(channel);
        var connection = new ImapConnection(channel, arrival, isImplicitTls, admission, served);
        connection.install();
        return Optional.of(connection);
    }

    /**
     * Disconnects idle clients first, and not all at once, as they will reconnect to other servers.
     */
    private void disconnectClients() {
        Map<Boolean, List<ImapConnection>> byBusy =
                connections.stream()
                        .map(channel -> channel.pipeline().get(ImapConnection.class))
                        .filter(Objects::nonNull)
                        .collect(Collectors.partitioningBy(ImapConnection::isBusy));
        List<ImapConnection> all = new ArrayList<>(byBusy.getOrDefault(false, List.of()));
        all.addAll(byBusy.getOrDefault(true, List.of()));
        if (drain.longest().isPositive() && drain.exceedsRate(all.size())) {
            log.atWarn()
                    .addKeyValue("connections", all.size())
                    .log("Clients are disconnected faster than the rate; raise drain-seconds");
        }
        long step = drain.step(all.size()).toNanos();
        for (int i = 0; i < all.size(); i++) {
            ImapConnection client = all.get(i);
            var _ =
                    eventLoops.schedule(
                            () -> client.interrupt(new Input.Draining()),
                            i * step,
                            TimeUnit.NANOSECONDS);
        }
    }

    private static void refuse(Channel channel, boolean isSilent) {
        channel.writeAndFlush(Unpooled.wrappedBuffer(isSilent ? new byte[0] : TOO_MANY))
                .addListener(ChannelFutureListener.CLOSE);
    }

    /**
     * Stops listening, disconnects the clients, and ends all threads. Waits a limited time for
     * commands in progress.
     */
    @Override
    public void close() {
        listening.forEach(it -> it.close().syncUninterruptibly());
        // Event loops may still have to add the last clients to the connections.
        eventLoops.forEach(it -> it.submit(() -> {}).syncUninterruptibly());
        var _ =
                connections.close(
                        channel -> channel.pipeline().get(ProxyHeaderGuard.class) != null);
        disconnectClients();
        connections
                .newCloseFuture()
                .awaitUninterruptibly(drain.longest().plus(FrontendLimits.DRAIN).toMillis());
        eventLoops
                .shutdownGracefully(0, FrontendLimits.DRAIN.toMillis(), TimeUnit.MILLISECONDS)
                .syncUninterruptibly();
        context.certificates().ifPresent(Certificates::close);
        sessionThreads.shutdown();
    }
}
