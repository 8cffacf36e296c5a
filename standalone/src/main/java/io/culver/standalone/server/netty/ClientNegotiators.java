package io.culver.standalone.server.netty;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.InternalProtocolNegotiator.ClientFactory;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerAdapter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AsciiString;
import java.util.function.Supplier;

/** Begins each connection of a gRPC channel with TLS, and gives it a {@link TrustWatch}. */
final class ClientNegotiators implements ClientFactory {
    private final ClientFactory tls;
    private final Supplier<TrustWatch> watches;

    ClientNegotiators(SslContext tls, Supplier<TrustWatch> watches) {
        this.tls =
                InternalNettyChannelCredentials.toNegotiator(
                        NettySslContextChannelCredentials.create(tls));
        this.watches = watches;
    }

    @Override
    public ProtocolNegotiator newNegotiator() {
        return new Negotiator(tls.newNegotiator(), watches);
    }

    @Override
    public int getDefaultPort() {
        return tls.getDefaultPort();
    }

    private record Negotiator(ProtocolNegotiator tls, Supplier<TrustWatch> watches)
            implements ProtocolNegotiator {
        @Override
        public AsciiString scheme() {
            return tls.scheme();
        }

        @Override
        public ChannelHandler newHandler(GrpcHttp2ConnectionHandler http) {
            return new Start(watches.get(), tls.newHandler(http));
        }

        @Override
        public void close() {
            tls.close();
        }
    }

    /** Replaces itself by two handlers, since gRPC takes only one. */
    private static final class Start extends ChannelHandlerAdapter {
        private final TrustWatch watch;
        private final ChannelHandler tls;

        Start(TrustWatch watch, ChannelHandler tls) {
            this.watch = watch;
            this.tls = tls;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext connection) {
            connection.pipeline().addFirst(watch).replace(this, null, tls);
        }
    }
}
