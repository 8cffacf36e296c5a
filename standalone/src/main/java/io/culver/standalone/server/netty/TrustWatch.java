package io.culver.standalone.server.netty;

import io.netty.channel.ChannelHandlerAdapter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection once the other process's certificate has ended, or its authority is no longer
 * trusted. TLS checks a certificate only at the start, and a connection can stay open for years. So
 * without this, a stolen key would keep working.
 *
 * <p>It must come before TLS and HTTP/2 in the pipeline. HTTP/2 would close the connection only
 * after the running calls, and the other process decides how long these take.
 */
final class TrustWatch extends ChannelHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(TrustWatch.class);

    private final ProcessTrust trust;
    private final Duration interval;
    private @Nullable Future<?> checks;

    TrustWatch(ProcessTrust trust, Duration interval) {
        this.trust = trust;
        this.interval = interval;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext connection) {
        long millis = interval.toMillis();
        checks =
                connection
                        .executor()
                        .scheduleWithFixedDelay(
                                () -> check(connection), millis, millis, TimeUnit.MILLISECONDS);
    }

    /** Netty removes all handlers of a connection that is closed. */
    @Override
    public void handlerRemoved(ChannelHandlerContext connection) {
        if (checks != null) {
            checks.cancel(false);
        }
    }

    private void check(ChannelHandlerContext connection) {
        SslHandler tls = connection.pipeline().get(SslHandler.class);
        if (tls == null || !tls.handshakeFuture().isSuccess()) {
            return;
        }
        try {
            checkPeer(tls.engine());
        } catch (CertificateException | SSLPeerUnverifiedException e) {
            log.atWarn()
                    .addKeyValue("address", connection.channel().remoteAddress())
                    .addKeyValue("reason", ServerNegotiator.text(e))
                    .log(
                            "Connection is closed, as the certificate that opened it is no longer valid");
            var _ = connection.close();
        }
    }

    private void checkPeer(SSLEngine tls) throws CertificateException, SSLPeerUnverifiedException {
        X509Certificate[] chain =
                Arrays.stream(tls.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toArray(X509Certificate[]::new);
        if (tls.getUseClientMode()) {
            trust.checkServerTrusted(chain, ProcessCertificate.ANY_KEY_EXCHANGE);
        } else {
            trust.checkClientTrusted(chain, ProcessCertificate.ANY_KEY_EXCHANGE);
        }
    }
}
