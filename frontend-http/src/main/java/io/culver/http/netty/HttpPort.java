package io.culver.http.netty;

import io.culver.http.web.HttpLimits;
import io.culver.http.web.Site;
import io.culver.model.Network;
import io.culver.runtime.memory.HeapShare;
import io.micronaut.context.ApplicationContext;
import io.micronaut.http.server.netty.NettyEmbeddedServer;
import io.micronaut.http.server.netty.NettyEmbeddedServerFactory;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.micronaut.http.server.netty.configuration.NettyHttpServerConfiguration;
import io.micronaut.runtime.ApplicationConfiguration;
import io.netty.channel.ChannelHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A second server of Micronaut, beside that for management. {@link SiteFilter} answers for it. */
public final class HttpPort implements AutoCloseable {
    /** A client that sends no request is disconnected much earlier, by {@link HttpConnections}. */
    private static final Duration IDLE = Duration.ofHours(1);

    private final NettyEmbeddedServer server;
    private final HttpConnections connections;
    private final InetSocketAddress address;

    /** Starts TLS on connections. */
    public interface Tls {
        /** A handler for one connection, which receives the handshake from its first octet. */
        ChannelHandler newHandler();
    }

    /**
     * How the port treats its clients.
     *
     * @param tls absent if the port has no certificate
     * @param proxies whose headers X-Forwarded-For and X-Forwarded-Proto are believed
     */
    public record Config(
            InetSocketAddress address,
            Optional<Tls> tls,
            List<Network> proxies,
            Duration patience,
            int connections,
            int connectionsOfAddress) {
        /** With the limits of the API and the console. */
        public Config(
                InetSocketAddress address,
                Optional<Tls> tls,
                List<Network> proxies,
                Duration patience) {
            this(
                    address,
                    tls,
                    proxies,
                    patience,
                    Math.min(
                            HttpLimits.CONNECTIONS,
                            HeapShare.HTTP_CONNECTIONS.entries(HttpLimits.CONNECTION_OCTETS)),
                    HttpLimits.CONNECTIONS_OF_ADDRESS);
        }

        boolean isProxy(InetAddress peer) {
            return proxies.stream().anyMatch(it -> it.contains(peer));
        }
    }

    /**
     * Starts to listen.
     *
     * @param gate sees the listening channel, to bound the connections that it accepts
     * @throws ServerStartupException if the address cannot be used
     */
    public HttpPort(
            ApplicationContext context, Config config, Site site, NettyServerCustomizer gate) {
        var settings =
                new NettyHttpServerConfiguration(context.getBean(ApplicationConfiguration.class));
        settings.setHost(config.address().getAddress().getHostAddress());
        settings.setPort(config.address().getPort());
        settings.setMaxRequestSize(Long.MAX_VALUE); // each route has its own limit
        settings.setMaxInitialLineLength(16 * 1024);
        settings.setRequestDecompressionEnabled(false);
        settings.setIdleTimeout(IDLE);
        connections = new HttpConnections(config, site);
        server = context.getBean(NettyEmbeddedServerFactory.class).build(settings);
        server.register(gate);
        server.register(connections);
        address = new InetSocketAddress(config.address().getAddress(), server.start().getPort());
    }

    public InetSocketAddress address() {
        return address;
    }

    @Override
    public void close() {
        var _ = server.stopServerOnly();
        connections.closeAll();
    }
}
