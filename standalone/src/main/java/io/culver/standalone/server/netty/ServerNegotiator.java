package io.culver.standalone.server.netty;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins each connection to a gRPC server with TLS, or without it if the caller does so and the
 * operator allows it. Logs why a connection is refused, which gRPC does not.
 */
final class ServerNegotiator implements ProtocolNegotiator {
    private static final Logger log = LoggerFactory.getLogger(ServerNegotiator.class);

    /** Octets that distinguish TLS from the first line of HTTP/2. */
    private static final int TLS_HEADER = 5;

    private final ProtocolNegotiator tls;
    private final ProtocolNegotiator plaintext = InternalProtocolNegotiators.serverPlaintext();
    private final Supplier<TrustWatch> watches;
    private final boolean acceptsPlaintext;

    ServerNegotiator(SslContext tls, Supplier<TrustWatch> watches, boolean acceptsPlaintext) {
        this.tls = InternalProtocolNegotiators.serverTls(tls);
        this.watches = watches;
        this.acceptsPlaintext = acceptsPlaintext;
    }

    @Override
    public AsciiString scheme() {
        return tls.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler http) {
        return new FirstOctets(http);
    }

    @Override
    public void close() {
        tls.close();
        plaintext.close();
    }

    /** A caller gives up if this process is paused. That says nothing about certificates. */
    private static void logFailure(ChannelHandlerContext connection, Throwable failure) {
        if (failure instanceof SSLException && !(failure instanceof SslHandshakeTimeoutException)) {
            logRefusal(connection, text(failure));
        } else {
            log.atInfo()
                    .addKeyValue("address", connection.channel().remoteAddress())
                    .addKeyValue("reason", text(failure))
                    .log("Connection of another process ended before TLS was set up");
        }
    }

    private static void logRefusal(ChannelHandlerContext connection, String reason) {
        log.atWarn()
                .addKeyValue("address", connection.channel().remoteAddress())
                .addKeyValue("reason", reason)
                .log("Connection of another process is refused; check its certificate");
    }

    /** Waits for the first octets, and replaces itself by the handler for TLS or for plaintext. */
    private final class FirstOctets extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler http;
        private @Nullable Object begin; // received when the handler is added

        FirstOctets(GrpcHttp2ConnectionHandler http) {
            this.http = http;
        }

        /** Keeps the event that begins the negotiation for the next handler. */
        @Override
        public void userEventTriggered(ChannelHandlerContext connection, Object event)
                throws Exception {
            if (event instanceof ProtocolNegotiationEvent) {
                begin = event;
            } else {
                super.userEventTriggered(connection, event);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext connection, ByteBuf in, List<Object> out) {
            if (in.readableBytes() < TLS_HEADER) {
                return;
            }
            if (SslHandler.isEncrypted(in, false)) {
                connection.pipeline().addFirst(watches.get());
                continueWith(tls, connection);
                var _ =
                        connection
                                .pipeline()
                                .get(SslHandler.class)
                                .handshakeFuture()
                                .addListener(handshake -> {
                                    if (!handshake.isSuccess()) {
                                        logFailure(connection, handshake.cause());
                                    }
                                });
            } else if (acceptsPlaintext) {
                continueWith(plaintext, connection);
            } else {
                logRefusal(connection, "it does not use TLS");
                in.skipBytes(in.readableBytes());
                var _ = connection.close();
            }
        }

        private void continueWith(ProtocolNegotiator next, ChannelHandlerContext connection) {
            connection.pipeline().addAfter(connection.name(), null, next.newHandler(http));
            connection.fireUserEventTriggered(begin);
            connection.pipeline().remove(this); // passes the octets on
        }
    }

    /** The deepest cause: the outer ones say only that the handshake failed. */
    static String text(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return Objects.requireNonNullElse(cause.getMessage(), "it closed the connection");
    }
}
