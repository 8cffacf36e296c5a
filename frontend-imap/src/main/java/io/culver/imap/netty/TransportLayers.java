package io.culver.imap.netty;

import io.culver.imap.limits.ClientLimit;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * TLS and compression of one connection: the handlers before its {@link FrameDecoder}. Changed on
 * the event loop only.
 */
final class TransportLayers {

    private final Channel channel;
    private final ServerContext server;
    private final FrameDecoder decoder;

    /** Null without COMPRESS. */
    private @Nullable CompressionHandler compression;

    private volatile boolean canSend = true;
    private volatile Optional<TlsSession> tls = Optional.empty();

    TransportLayers(Channel channel, ServerContext server, FrameDecoder decoder) {
        this.channel = channel;
        this.server = server;
        this.decoder = decoder;
    }

    /** Expects a TLS handshake as the client's first octets. RFC 8314 §3.2 */
    void beginWithTls() {
        canSend = false;
        channel.pipeline().addLast(newClientHelloGuard());
    }

    /** Discards input that has arrived, and expects a TLS handshake. */
    void startTls() {
        decoder.discard();
        canSend = false;
        channel.pipeline().addFirst(newClientHelloGuard());
    }

    private ClientHelloGuard newClientHelloGuard() {
        String alpn = server.sessions().grammar().dialect().protocol().toLowerCase(Locale.ROOT);
        return new ClientHelloGuard(alpn, server.certificates().orElseThrow(), server.timeouts());
    }

    /** Records the result of a handshake, or of the end of TLS; returns whether TLS has begun. */
    boolean complete(SslCompletionEvent event) {
        boolean isHandshake = event instanceof SslHandshakeCompletionEvent;
        if (isHandshake && event.isSuccess()) {
            SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
            tls = Optional.of(new TlsSession(session, channel.attr(TlsSession.CERTIFICATE).get()));
            canSend = true;
            return true;
        }
        if (event.cause() instanceof SslHandshakeTimeoutException) {
            server.sessions().hits().count(ClientLimit.TLS_TIME);
        } else if (isHandshake
                && !(event.cause() instanceof ClosedChannelException)) { // such as a port check
            server.certificates().ifPresent(Certificates::countFailure);
        }
        return false;
    }

    /** False during a TLS handshake: no response can be sent then. Thread-safe. */
    boolean canSend() {
        return canSend;
    }

    /** Thread-safe. */
    Optional<TlsSession> tls() {
        return tls;
    }

    void compress() {
        String name = channel.pipeline().context(decoder).name();
        compression = new CompressionHandler(decoder, decoder.takeUndecoded());
        channel.pipeline().addBefore(name, null, compression);
    }

    /** Whether octets that have arrived wait to be decompressed. */
    boolean isDecompressing() {
        return compression != null && compression.isBehind();
    }

    void endCompression() {
        if (compression != null) {
            compression.end();
            compression = null;
        }
    }
}
