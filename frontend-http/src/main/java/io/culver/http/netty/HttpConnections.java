package io.culver.http.netty;

import io.culver.http.web.Site;
import io.culver.model.Network;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Prepares the connections of the HTTP port: limits their number and their idle time, and starts
 * TLS if the first octet begins a handshake. So one port serves TLS, and plain HTTP for loopback.
 */
final class HttpConnections implements NettyServerCustomizer {
    /** The connection's part in the port; absent at the management port. */
    static final AttributeKey<Connection> KEY = AttributeKey.valueOf("culver-http");

    /** The type of a record of the handshake. RFC 8446 §5.1 */
    private static final int HANDSHAKE = 22;

    private final HttpPort.Config config;
    private final Site site;
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private final Map<Network, Integer> ofAddress = new ConcurrentHashMap<>();

    HttpConnections(HttpPort.Config config, Site site) {
        this.config = config;
        this.site = site;
    }

    @Override
    public NettyServerCustomizer specializeForChannel(Channel channel, ChannelRole role) {
        if (role == ChannelRole.CONNECTION
                && channel.remoteAddress() instanceof InetSocketAddress peer) {
            var connection = new Connection(peer, config, site);
            channel.attr(KEY).set(connection);
            channel.pipeline().addFirst(connection);
            config.tls()
                    .ifPresent(it -> channel.pipeline().addFirst(new FirstOctet(it, connection)));
            if (!admits(channel, peer.getAddress())) {
                var _ = channel.close();
            }
            return new BrokenRequests(channel);
        }
        return this;
    }

    private boolean admits(Channel channel, InetAddress peer) {
        Network network = Network.ofClient(peer);
        open.add(channel);
        int count = ofAddress.merge(network, 1, Integer::sum);
        channel.closeFuture()
                .addListener(_ -> {
                    open.remove(channel);
                    ofAddress.computeIfPresent(
                            network, (_, others) -> others == 1 ? null : others - 1);
                });
        return open.size() <= config.connections()
                && (count <= config.connectionsOfAddress() || config.isProxy(peer));
    }

    /** Ends streams, too, which have no end of their own. */
    void closeAll() {
        open.forEach(it -> it.close().awaitUninterruptibly(1, TimeUnit.SECONDS));
    }

    /** Is closed if it has got no response for some time, unless one is being made. */
    static final class Connection extends IdleStateHandler {
        /**
         * A download gets this many times the patience: the kernel takes more only after a megabyte
         * or so has drained.
         */
        private static final int SLOW_READER = 10;

        final InetSocketAddress peer;
        final HttpPort.Config config;
        final Site site;

        /** Requests that wait for Culver, and not for the client. */
        final AtomicInteger working = new AtomicInteger();

        /** Whether a part of a body has arrived since the last check. */
        final AtomicBoolean hasProgress = new AtomicBoolean();

        volatile boolean hasTls;
        private int idleTimes;

        private Connection(InetSocketAddress peer, HttpPort.Config config, Site site) {
            super(0, config.patience().toMillis(), 0, TimeUnit.MILLISECONDS);
            this.peer = peer;
            this.config = config;
            this.site = site;
        }

        @Override
        protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
            idleTimes = event.isFirst() ? 1 : idleTimes + 1;
            boolean mayBeReading = !context.channel().isWritable() && idleTimes < SLOW_READER;
            if (!hasProgress.getAndSet(false) && working.get() <= 0 && !mayBeReading) {
                var _ = context.close();
            }
        }
    }

    private static final class FirstOctet extends ByteToMessageDecoder {
        private final HttpPort.Tls tls;
        private final Connection connection;

        FirstOctet(HttpPort.Tls tls, Connection connection) {
            this.tls = tls;
            this.connection = connection;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.getByte(in.readerIndex()) == HANDSHAKE) {
                connection.hasTls = true;
                context.pipeline().replace(this, "client-hello", tls.newHandler());
            } else {
                context.pipeline().remove(this);
            }
        }
    }
}
