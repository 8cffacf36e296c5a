package io.culver.imap.netty;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.host.ScratchCertificate.Kind;
import io.culver.imap.host.TrustingSocket;
import io.culver.imap.limits.Timeouts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Which certificate a client gets, while the certificate files change. RFC 6066 §3, RFC 9525 §6.3
 */
@Isolated("reads what is logged")
class CertificatesTest {

    private static final Duration TICK = Duration.ofMillis(5);
    private static final Kind ISSUED = new Kind("secp256r1", "a", "authority");
    private static final String RSA_SUITE = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
    private static final String ECDSA_SUITE = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";

    private final EventLoopGroup eventLoops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Messages logged = new Messages();

    @TempDir private Path folder;
    private Path others;
    private TlsFiles files;

    @BeforeEach
    void prepare() throws IOException, GeneralSecurityException {
        others = Files.createDirectory(folder.resolve("others"));
        TlsFiles standard = ScratchCertificate.in(folder);
        files = new TlsFiles(standard.chain(), standard.key(), Optional.of(others));
        logged.listen();
    }

    @AfterEach
    void stop() {
        logged.leave();
        var _ = eventLoops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    @Test
    void followTheServerName() throws Exception {
        write("one", "one.example", "two.example");
        write("wild", "*.wild.example");
        Path certbot = Files.createDirectory(others.resolve("x.wild.example"));
        Path chain = certbot.resolve("fullchain.pem");
        ScratchCertificate.write(chain, certbot.resolve("privkey.pem"), "x.wild.example");
        Files.writeString(others.resolve("README"), "not a certificate");
        try (Server server = new Server(Clock.systemUTC())) {
            assertEquals(at("one.crt"), server.shown("one.example"));
            assertEquals(at("one.crt"), server.shown("TWO.example"));
            assertEquals(at("wild.crt"), server.shown("y.wild.example"));
            assertEquals(read(chain), server.shown("x.wild.example"));
            for (String other : List.of("", "localhost", "a.b.wild.example", "wild.example")) {
                assertEquals(read(files.chain()), server.shown(other), other);
            }
        }
    }

    /** Kubernetes replaces a link to the directory in which the files are. */
    @Test
    void areLoadedWhenALinkIsReplaced() throws Exception {
        Path secret = Files.createDirectory(others.resolve("secret"));
        Path link = secret.resolve("..data");
        Files.createSymbolicLink(link, version(secret, "..1"));
        Files.createSymbolicLink(secret.resolve("tls.crt"), Path.of("..data/tls.crt"));
        Files.createSymbolicLink(secret.resolve("tls.key"), Path.of("..data/tls.key"));
        try (Server server = new Server(Clock.systemUTC());
                SSLSocket earlier = server.connect("a.example", _ -> {})) {
            Certificate first = read(secret.resolve("tls.crt"));
            assertEquals(first, server.shown("a.example"));

            Path fresh = Files.createSymbolicLink(secret.resolve("..new"), version(secret, "..2"));
            Files.move(fresh, link, StandardCopyOption.ATOMIC_MOVE);
            Certificate second = read(secret.resolve("tls.crt"));
            assertNotEquals(first, second);
            eventually(() -> server.shown("a.example").equals(second));

            Files.delete(secret.resolve("tls.crt"));
            Files.delete(secret.resolve("tls.key"));
            eventually(() -> server.shown("a.example").equals(read(files.chain())));

            earlier.getOutputStream().write('!');
            assertEquals('!', earlier.getInputStream().read());
        }
    }

    private static Path version(Path secret, String name) throws Exception {
        Path directory = Files.createDirectory(secret.resolve(name));
        ScratchCertificate.write(
                directory.resolve("tls.crt"), directory.resolve("tls.key"), "a.example");
        return Path.of(name);
    }

    @Test
    void stayWhileNewFilesAreIncomplete() throws Exception {
        write("one", "one.example");
        Certificate before = at("one.crt");
        try (Server server = new Server(Clock.systemUTC())) {
            Path key = others.resolve("one.key");
            String whole = Files.readString(key);
            Files.writeString(key, whole.substring(0, 50));
            eventually(() -> logged.contain("cannot be used and are ignored"));
            assertEquals(before, server.shown("one.example"));

            Files.delete(key);
            assertEquals(before, server.shown("one.example"));

            write("one", "one.example");
            eventually(() -> server.shown("one.example").equals(at("one.crt")));
            assertNotEquals(before, at("one.crt"));
        }
    }

    @Test
    void areLeftOutAtTheStartUntilTheyAreWhole() throws Exception {
        write("one", "one.example");
        write("two", "two.example");
        Path ordered = Files.move(others.resolve("two.crt"), folder.resolve("ordered.crt"));
        try (Server server = new Server(Clock.systemUTC())) {
            assertTrue(logged.contain("cannot be used and are ignored"));
            assertEquals(at("one.crt"), server.shown("one.example"));
            assertEquals(read(files.chain()), server.shown("two.example"));

            Files.move(ordered, others.resolve("two.crt"));
            eventually(() -> server.shown("two.example").equals(at("two.crt")));
        }
    }

    /** As after chown, the files become usable with the same inode, time and size. */
    @Test
    void areTriedAgainAndReportedOnce() throws Exception {
        write("one", "one.example");
        Path key = others.resolve("one.key");
        String whole = Files.readString(key);
        Files.writeString(key, " ".repeat(whole.length()));
        FileTime time = Files.getLastModifiedTime(key);
        try (Server server = new Server(Clock.systemUTC())) {
            ScratchCertificate.write(folder.resolve("a.crt"), folder.resolve("a.key"), "a.example");
            Files.move(folder.resolve("a.crt"), others.resolve("a.crt"));
            Files.move(folder.resolve("a.key"), others.resolve("a.key"));
            eventually(() -> server.shown("a.example").equals(at("a.crt")));
            assertEquals(1, logged.count("cannot be used and are ignored"));
            eventually(() -> meters.get("imap_certificates_unusable").gauge().value() == 1);

            Files.writeString(key, whole, StandardOpenOption.WRITE);
            Files.setLastModifiedTime(key, time);
            eventually(() -> meters.get("imap_certificates_unusable").gauge().value() == 0);
            eventually(() -> server.shown("one.example").equals(at("one.crt")));
        }
    }

    @Test
    void ofTheDirectoryFailACheck() throws Exception {
        write("one", "one.example");
        write("two", "two.example");
        assertEquals(List.of(), Certificates.failuresIn(others));
        Path key = others.resolve("one.key");
        Files.copy(others.resolve("two.key"), key, StandardCopyOption.REPLACE_EXISTING);
        assertEquals(
                List.of(
                        "cannot use certificate %s with key %s: the key belongs to another certificate"
                                .formatted(others.resolve("one.crt"), key)),
                Certificates.failuresIn(others));
    }

    @Test
    void areRefusedAtTheStartIfTheDefaultKeyIsEncrypted() throws Exception {
        Files.writeString(
                files.key(),
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n");
        var refused = assertThrows(UncheckedIOException.class, () -> new Server(Clock.systemUTC()));
        String message = String.valueOf(refused.getMessage());
        assertTrue(message.contains(": the key is encrypted: decrypt it"), message);
    }

    @Test
    void areChosenByWhatIsValidAndIssued() throws Exception {
        Kind own = new Kind("secp256r1", "own", "own");
        ScratchCertificate.write(files.chain(), files.key(), own, inDays(89), "mail.a.example");
        write("wild", ISSUED, 30, "*.a.example");
        write("expired", ISSUED, -1, "old.a.example");
        write("early", ISSUED, 100, "new.a.example", "b.example");
        write("present", ISSUED, 10, "b.example");
        write("placeholder", own, 80, "b.example");
        write("only", ISSUED, -1, "c.example");
        try (Server server = new Server(Clock.systemUTC())) {
            for (String name : List.of("", "mail.a.example", "old.a.example", "new.a.example")) {
                assertEquals(at("wild.crt"), server.shown(name), name);
            }
            assertEquals(at("present.crt"), server.shown("b.example"));
            assertEquals(at("only.crt"), server.shown("c.example"));
        }
    }

    @Test
    void ofTheDirectoryComeBeforeTheDefaultForTheirName() throws Exception {
        ScratchCertificate.write(files.chain(), files.key(), ISSUED, inDays(89), "a.example");
        write("one", ISSUED, 30, "a.example");
        try (Server server = new Server(Clock.systemUTC())) {
            assertEquals(at("one.crt"), server.shown("a.example"));
            assertEquals(read(files.chain()), server.shown(""));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void areChosenByTheKeysThatAClientKnows(boolean isOfJdk) throws Exception {
        files = isOfJdk ? files.withExportedKeys() : files;
        write("rsa", new Kind("RSA", "a", "authority"), 30, "a.example");
        write("p256", ISSUED, 20, "a.example");
        write("p384", new Kind("secp384r1", "a", "authority"), 40, "a.example");
        try (Server server = new Server(Clock.systemUTC())) {
            assertEquals(at("p384.crt"), server.shown("a.example"));
            assertEquals(at("rsa.crt"), server.shown("a.example", only(RSA_SUITE)));
            assertEquals(at("rsa.crt"), server.shown("a.example", signs("rsa_pss_rsae_sha256")));
            assertEquals(
                    at("p256.crt"), server.shown("a.example", signs("ecdsa_secp256r1_sha256")));
            Consumer<SSLParameters> oneCurve =
                    only(ECDSA_SUITE).andThen(it -> it.setNamedGroups(new String[] {"secp256r1"}));
            assertEquals(at("p256.crt"), server.shown("a.example", oneCurve));
        }
    }

    @Test
    void areReportedIfANameIsOnlyInTheSubject() throws Exception {
        write("one", new Kind("secp256r1", "a.example", "authority"), 30, "*.example");
        new Server(Clock.systemUTC()).close();
        assertFalse(logged.contain("only in its CN"));
        write("one", new Kind("secp256r1", "a.example", "authority"), 30);
        new Server(Clock.systemUTC()).close();
        assertTrue(logged.contain("only in its CN"));
    }

    /** Java's clients have no such ciphers, so this reads what the server enables. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void offerNoCipherWithoutForwardSecrecyIfThatIsNeeded(boolean isOfJdk) throws Exception {
        files = (isOfJdk ? files.withExportedKeys() : files).withForwardSecrecy(true);
        write("rsa", new Kind("RSA", "a", "authority"), 30, "a.example");
        assertEquals(List.of(), withoutForwardSecrecy(files));
        if (!isOfJdk && OpenSsl.isAvailable()) {
            assertNotEquals(List.of(), withoutForwardSecrecy(files.withForwardSecrecy(false)));
        }
        try (Server server = new Server(Clock.systemUTC())) {
            assertEquals(at("rsa.crt"), server.shown("a.example", only(RSA_SUITE)));
            assertEquals(at("rsa.crt"), server.shown("a.example", signs("rsa_pss_rsae_sha256")));
        }
    }

    private List<String> withoutForwardSecrecy(TlsFiles settings) throws IOException {
        var pair = new CertificateFiles(others.resolve("rsa.crt"), others.resolve("rsa.key"));
        SslContext tls = ServerCertificate.read(pair, TlsContexts.of(settings)).tls();
        SSLEngine engine = tls.newEngine(ByteBufAllocator.DEFAULT);
        List<String> enabled = List.of(engine.getEnabledCipherSuites());
        ReferenceCountUtil.release(engine);
        ReferenceCountUtil.release(tls);
        return enabled.stream()
                .filter(it -> it.contains("_RSA_WITH") && !it.contains("DHE"))
                .toList();
    }

    private static Consumer<SSLParameters> only(String suite) {
        return parameters -> {
            parameters.setProtocols(new String[] {"TLSv1.2"});
            parameters.setCipherSuites(new String[] {suite});
        };
    }

    private static Consumer<SSLParameters> signs(String scheme) {
        // The second one is for the signature in a certificate; TLS 1.3 has no other use for it.
        return it -> it.setSignatureSchemes(new String[] {scheme, "rsa_pkcs1_sha256"});
    }

    /** A certificate for 90 days is usually renewed 30 days before its end. */
    @Test
    void areReportedBeforeTheyEnd() throws Exception {
        Instant end = Instant.now().plus(Duration.ofDays(10)).truncatedTo(ChronoUnit.SECONDS);
        Path chain = others.resolve("a.crt");
        Path key = others.resolve("a.key");
        ScratchCertificate.write(chain, key, end, "a.example");
        var certificate = ServerCertificate.read(new CertificateFiles(chain, key));
        Instant late = end.minus(Duration.ofDays(14));
        assertFalse(certificate.isLate(late));
        assertTrue(certificate.isLate(late.plusSeconds(1)));
        ReferenceCountUtil.release(certificate.tls());
        try (Server _ = new Server(Clock.fixed(late.plusSeconds(1), ZoneOffset.UTC))) {
            eventually(() -> logged.contain("must be renewed"));
            double left = meters.get("imap_certificate_remaining_seconds").gauge().value();
            assertEquals(Duration.ofDays(14).toSeconds() - 1, (long) left);
        }
    }

    @Test
    void areReportedBeforeTheyBegin() throws Exception {
        Instant end = Instant.now().plus(Duration.ofDays(100));
        try (Server _ = new Server(Clock.systemUTC())) {
            ScratchCertificate.write(
                    others.resolve("a.crt"), others.resolve("a.key"), end, "a.example");
            eventually(() -> logged.contain("not valid yet"));
        }
    }

    private void write(String name, String... names) throws Exception {
        ScratchCertificate.write(
                others.resolve(name + ".crt"), others.resolve(name + ".key"), names);
    }

    private void write(String name, Kind kind, int daysLeft, String... names) throws Exception {
        Path chain = others.resolve(name + ".crt");
        ScratchCertificate.write(
                chain, others.resolve(name + ".key"), kind, inDays(daysLeft), names);
    }

    private static Instant inDays(int days) {
        return Instant.now().plus(Duration.ofDays(days));
    }

    private Certificate at(String name) throws Exception {
        return read(others.resolve(name));
    }

    private static Certificate read(Path chain) throws Exception {
        try (InputStream in = Files.newInputStream(chain)) {
            return CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    /** Accepts TLS connections, and returns what it receives. */
    private final class Server implements AutoCloseable {
        private final Certificates certificates;
        private final Channel channel;

        Server(Clock clock) {
            certificates = new Certificates(files, TICK, clock, meters);
            channel =
                    new ServerBootstrap()
                            .group(eventLoops)
                            .channel(NioServerSocketChannel.class)
                            .childHandler(
                                    new ChannelInitializer<>() {
                                        @Override
                                        protected void initChannel(Channel client) {
                                            client.pipeline()
                                                    .addLast(
                                                            new ClientHelloGuard(
                                                                    "imap",
                                                                    certificates,
                                                                    Timeouts.STANDARD),
                                                            new Echo());
                                        }
                                    })
                            .bind(InetAddress.getLoopbackAddress(), 0)
                            .syncUninterruptibly()
                            .channel();
        }

        /**
         * The certificate for a client that requests this server name, or no name if it is empty.
         */
        Certificate shown(String name) throws Exception {
            return shown(name, _ -> {});
        }

        Certificate shown(String name, Consumer<SSLParameters> client) throws Exception {
            try (SSLSocket socket = connect(name, client)) {
                return socket.getSession().getPeerCertificates()[0];
            }
        }

        SSLSocket connect(String name, Consumer<SSLParameters> client) throws Exception {
            SSLSocket socket = TrustingSocket.connect((InetSocketAddress) channel.localAddress());
            SSLParameters parameters = socket.getSSLParameters();
            client.accept(parameters);
            if (!name.isEmpty()) {
                parameters.setServerNames(List.of(new SNIHostName(name)));
            }
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket;
        }

        @Override
        public void close() {
            channel.close().syncUninterruptibly();
            certificates.close();
        }
    }

    private static final class Echo extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            var _ = context.writeAndFlush(message);
        }
    }

    private static final class Messages extends AppenderBase<ILoggingEvent> {
        private final Logger logger = (Logger) LoggerFactory.getLogger(Certificates.class);
        private final List<String> messages = new CopyOnWriteArrayList<>();

        void listen() {
            start();
            logger.addAppender(this);
        }

        void leave() {
            logger.detachAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            messages.add(event.getMessage());
        }

        boolean contain(String text) {
            return count(text) > 0;
        }

        long count(String text) {
            return messages.stream().filter(message -> message.contains(text)).count();
        }
    }
}
