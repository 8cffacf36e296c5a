package io.culver.standalone.server;

import io.culver.file.FileHandles;
import io.culver.model.DataSize;
import io.culver.model.HostPort;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import io.culver.node.MailboxNode;
import io.culver.node.feature.standby.grpc.RemotePrimary;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteConfig;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.proto.trust.ChainTrust;
import io.culver.standalone.config.SiteSettings;
import io.culver.standalone.config.StoreKind;
import io.culver.standalone.server.netty.ServerConnections;
import io.grpc.ChannelCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509CertificateHolder;

/**
 * The port for a standby, and the connection to that of the other site. Each site has its own
 * certificate, which the other one knows by its fingerprint.
 */
record SitePort(ProcessParts process) implements SiteNetwork {
    private static final int PING_SECONDS = 10;
    private static final int SILENCE_SECONDS = 20;

    /** Requests are read before their token is checked. */
    private static final int REQUEST_OCTETS = 1 << 20;

    private static final int CALLS = 256;

    SiteConfig config() {
        SiteSettings site = process.settings().site();
        boolean isCassandra =
                StoreKind.parse(process.settings().server().store()) == StoreKind.CASSANDRA;
        return new SiteConfig(
                this,
                site.pause().isZero() ? Duration.ofSeconds(isCassandra ? 5 : 1) : site.pause(),
                site.history(),
                DataSize.ofMebibytes(site.mebibytesPerSecond()));
    }

    @Override
    public boolean hasPort() {
        return !process.settings().site().port().isEmpty();
    }

    /** Returns once the node may serve users. */
    void listen(MailboxNode node) throws IOException {
        if (!hasPort()) {
            return;
        }
        SiteSettings site = process.settings().site();
        InetSocketAddress address =
                Addresses.of(
                        "culver.site",
                        site.address().isEmpty()
                                ? process.settings().imap().address()
                                : site.address(),
                        Integer.parseInt(site.port()));
        SiteNetwork.PortKey key = node.sites().portKey();
        ServerCredentials tls =
                TlsServerCredentials.create(
                        new ByteArrayInputStream(
                                key.certificate().getBytes(StandardCharsets.US_ASCII)),
                        new ByteArrayInputStream(key.key().reveal()));
        Server server =
                GrpcServers.started(
                        ServerConnections.within(
                                        FileHandles.OF_THIS_PROCESS.clients(),
                                        NettyServerBuilder.forAddress(address, tls))
                                .executor(node.core().threads())
                                .maxInboundMessageSize(REQUEST_OCTETS)
                                .maxConcurrentCallsPerConnection(CALLS)
                                .permitKeepAliveTime(PING_SECONDS / 2, TimeUnit.SECONDS)
                                .permitKeepAliveWithoutCalls(true)
                                .keepAliveTime(1, TimeUnit.MINUTES)
                                .maxConnectionIdle(1, TimeUnit.MINUTES)
                                .addService(node.sites().portService())
                                .build(),
                        HostPort.text(address));
        process.closers().add(GrpcServers.closing(server, server::shutdownNow));
        process.listens("site", new InetSocketAddress(address.getAddress(), server.getPort()));
        node.sites().awaitStandby();
    }

    @Override
    public SiteNetwork.PortKey newKey() {
        KeyPair keys = Issuer.newKeys();
        var name = new X500Name("CN=culver-site");
        Instant now = process.clock().instant();
        try {
            X509CertificateHolder made =
                    new Issuer(name, keys.getPrivate())
                            .certify(
                                    name,
                                    keys.getPublic(),
                                    now,
                                    now.plus(Duration.ofDays(36_500)),
                                    List.of());
            return new SiteNetwork.PortKey(
                    Issuer.pem(made),
                    Secret.of(Issuer.pem(keys.getPrivate())),
                    fingerprint(made.getEncoded()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String fingerprint(byte[] certificate) {
        return HexFormat.of().formatHex(Sha256.create().digest(certificate));
    }

    @Override
    public Primary connect(SiteNetwork.Link link) {
        ChannelCredentials tls =
                TlsChannelCredentials.newBuilder()
                        .trustManager(new Pinned(link.fingerprint()))
                        .build();
        return new RemotePrimary(
                () ->
                        NettyChannelBuilder.forTarget("dns:///" + link.address(), tls)
                                .defaultLoadBalancingPolicy("round_robin")
                                .executor(process.threads())
                                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                                .keepAliveTimeout(SILENCE_SECONDS, TimeUnit.SECONDS)
                                .build(),
                link);
    }

    /** Trusts one certificate, under any name and at any time. */
    private static final class Pinned extends ChainTrust {
        private final String fingerprint;

        Pinned(String fingerprint) {
            this.fingerprint = fingerprint;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            if (!fingerprint(chain[0].getEncoded()).equals(fingerprint)) {
                throw new CertificateException("this is not the site that has made the invitation");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            throw new CertificateException("standbys have tokens");
        }
    }
}
