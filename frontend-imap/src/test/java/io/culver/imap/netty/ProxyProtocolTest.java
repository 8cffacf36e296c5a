package io.culver.imap.netty;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.culver.imap.ImapConfig;
import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.host.CulverHost;
import io.culver.imap.host.RawTls;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.pop3.Pop3Config;
import io.culver.imap.protocol.LoginConfig;
import io.culver.model.NameForm;
import io.culver.model.Network;
import io.culver.model.UidlFormat;
import io.culver.model.login.ThrottleLimits;
import io.culver.proto.log.AuditLine;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Clients behind a load balancer, which is this machine. Each client address may connect once a
 * minute, so that a test sees which address was counted.
 */
@Isolated("reads what is logged")
class ProxyProtocolTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final int LOCAL = 0x20;
    private static final int PROXY = 0x21;
    private static final int NO_FAMILY = 0x00;
    private static final int TCP4 = 0x11;
    private static final int TCP6 = 0x21;
    private static final int TLS_HANDSHAKE = 22;

    @TempDir private static Path folder;
    private static TlsFiles certificate;
    private static CulverHost host;

    /** The fields of log lines about logins. */
    private static final List<String> LOGGED = new CopyOnWriteArrayList<>();

    private static final AppenderBase<ILoggingEvent> LOG =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    LOGGED.add(event.getKeyValuePairs().toString());
                }
            };

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException {
        certificate = ScratchCertificate.in(folder);
        host = host("127.0.0.1", 1_000, Timeouts.STANDARD);
        host.newAccount();
        LOG.start();
        ((Logger) LoggerFactory.getLogger(AuditLine.LOGGER)).addAppender(LOG);
    }

    @AfterAll
    static void stop() {
        ((Logger) LoggerFactory.getLogger(AuditLine.LOGGER)).detachAppender(LOG);
        host.close();
    }

    private static CulverHost host(String balancers, int beforeLogin, Timeouts timeouts) {
        AdmissionConfig standard = AdmissionConfig.STANDARD;
        var admission =
                new AdmissionConfig(
                        List.of(),
                        1, // new connection a minute
                        beforeLogin,
                        standard.connectionsPerUser(),
                        standard.connectionsPerUserAndAddress(),
                        standard.commandsPerSecond(),
                        standard.commandBurst(),
                        standard.searchesPerUser(),
                        standard.searchWait(),
                        new ThrottleLimits(Duration.ofMillis(100), Duration.ofMillis(100), 1, 20));
        return new CulverHost(
                new ImapConfig(
                        InetAddress.getLoopbackAddress(),
                        OptionalInt.of(0),
                        OptionalInt.of(0),
                        Optional.of(certificate),
                        false,
                        true,
                        false,
                        LoginConfig.STANDARD,
                        new Proxies(List.of(Network.parse(balancers)), List.of(), List.of()),
                        admission,
                        timeouts,
                        UploadConfig.STANDARD,
                        MessageLimitConfig.UNLIMITED,
                        DrainConfig.AT_ONCE,
                        NameForm.STANDARD,
                        Optional.empty(),
                        List.of()));
    }

    /** A connection of the balancer that begins with these octets. */
    private static ImapClient connect(InetSocketAddress server, byte[] header) {
        ImapClient client = ImapClient.connect(server);
        client.send(header);
        return client;
    }

    private static byte[] version1(String client) {
        String family = client.contains(":") ? "TCP6 %s ::1" : "TCP4 %s 127.0.0.1";
        return ("PROXY " + family.formatted(client) + " 40000 143\r\n").getBytes(US_ASCII);
    }

    /**
     * @param addresses of client and server with their ports, and extensions, in hexadecimal
     */
    private static byte[] version2(int command, int family, String addresses) {
        byte[] rest = HEX.parseHex(addresses);
        return ByteBuffer.allocate(16 + rest.length)
                .put(HEX.parseHex("0d0a0d0a000d0a515549540a"))
                .put((byte) command)
                .put((byte) family)
                .putShort((short) rest.length)
                .put(rest)
                .array();
    }

    private static void assertGreets(ImapClient client) {
        String greeting = client.read().text();
        assertTrue(greeting.startsWith("* OK"), greeting);
    }

    private static void assertRefusesAnotherFrom(byte[] header) {
        try (ImapClient client = connect(host.address(), header)) {
            String greeting = client.read().text();
            assertTrue(greeting.startsWith("* BYE [LIMIT]"), greeting);
            assertTrue(client.readsEnd());
        }
    }

    @Test
    void pop3CountsTheClientToo() throws IOException {
        InetSocketAddress pop3 =
                host.servePop3(
                        false, new Pop3Config(UidlFormat.parse("%u"), Optional.empty(), false));
        var socket = new Socket(pop3.getAddress(), pop3.getPort());
        socket.getOutputStream().write(version1("192.0.2.110"));
        try (var client = new Pop3Client(socket)) {
            client.play("C: QUIT\nS: +OK");
        }
        assertRefusesAnotherFrom(version1("192.0.2.110"));
    }

    /** Each element has two headers that name the same client. */
    static List<List<byte[]>> sameClients() {
        String server4 = "7f000001" + "9c40008f";
        String server6 = "0".repeat(31) + "1" + "9c40008f";
        String prefix = "20010db8000000000000000000000001";
        String extension = "040002abcd"; // type NOOP, for padding
        return List.of(
                List.of(version1("192.0.2.1"), version2(PROXY, TCP4, "c0000201" + server4)),
                List.of(
                        version2(PROXY, TCP4, "c0000202" + server4 + extension),
                        version1("192.0.2.2")),
                List.of(version1("2001:db8::1"), version2(PROXY, TCP6, prefix + server6)),
                List.of(version1("::ffff:192.0.2.3"), version1("192.0.2.3")),
                List.of(version2(LOCAL, NO_FAMILY, ""), "PROXY UNKNOWN\r\n".getBytes(US_ASCII)));
    }

    @ParameterizedTest
    @MethodSource("sameClients")
    void limitsTheClientInsteadOfTheBalancer(List<byte[]> headers) {
        try (ImapClient client = connect(host.address(), headers.getFirst())) {
            assertGreets(client);
            client.command("NOOP").orThrow();
        }
        assertRefusesAnotherFrom(headers.getLast());
    }

    @Test
    void readsCommandsThatFollowTheHeaderAtOnce() {
        byte[] both =
                (new String(version1("192.0.2.4"), US_ASCII) + "a NOOP\r\n").getBytes(US_ASCII);
        try (ImapClient client = connect(host.address(), both)) {
            assertGreets(client);
            assertTrue(client.read().startsWith("a OK"));
        }
    }

    @Test
    void acceptsAHeaderInPieces() {
        try (ImapClient client = ImapClient.connect(host.address())) {
            for (byte octet : version1("192.0.2.5")) {
                client.send(new byte[] {octet});
            }
            assertGreets(client);
        }
    }

    @Test
    void expectsTheHeaderBeforeImplicitTls() {
        try (ImapClient client = connect(host.tlsAddress(), version1("192.0.2.6"))) {
            client.handshakeTrustingAll();
            assertGreets(client);
            host.login(client);
        }
        String source = "source.ip=\"192.0.2.6\", source.port=\"40000\"";
        eventually(() -> LOGGED.stream().anyMatch(fields -> fields.contains(source)));
    }

    @Test
    void readsAClientHelloThatFollowsTheHeaderAtOnce()
            throws IOException, GeneralSecurityException {
        byte[] header = version1("192.0.2.10");
        byte[] hello = RawTls.clientHello();
        try (RawTls client = new RawTls(host.tlsAddress())) {
            client.send(
                    ByteBuffer.allocate(header.length + hello.length)
                            .put(header)
                            .put(hello)
                            .array());
            assertEquals(TLS_HANDSHAKE, client.readKind());
        }
    }

    /** One client's wrong password does not delay another client. */
    @Test
    void delaysLoginsOfTheClientThatFailed() {
        try (ImapClient guessing = connect(host.address(), version1("192.0.2.7"));
                ImapClient other = connect(host.address(), version1("192.0.2.8"))) {
            assertGreets(guessing);
            guessing.startTlsTrustingAll();
            for (String guess : List.of("guess", "other guess")) {
                assertTrue(guessing.login(host.login(), guess).status().startsWith("NO"));
            }
            assertGreets(other);
            other.startTlsTrustingAll();
            host.login(other);
            assertEquals(0, host.hits("login-delay"));
            host.login(guessing);
            assertEquals(1, host.hits("login-delay"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a NOOP\\r\\nb NOOP\\r\\n",
        "PROXY TCP4 192.0.2.9\\r\\n",
        "PROXY TCP4 192.0.2.900 127.0.0.1 40000 143\\r\\n",
        "PROXY TCP6 192.0.2.9 127.0.0.1 40000 143\\r\\nPROXY UNKNOWN\\r\\n"
    })
    void closesConnectionsWithoutValidHeader(String sent) {
        assertCloses(host.address(), sent.translateEscapes().getBytes(US_ASCII));
    }

    @Test
    void closesConnectionsWithInvalidBinaryHeader() {
        assertCloses(host.address(), version2(0x31, TCP4, "c0000209" + "7f000001" + "9c40008f"));
        assertCloses(host.address(), version2(PROXY, TCP4, "c0000209"));
        assertCloses(
                host.address(),
                version2(PROXY, TCP4, "c0000209" + "7f000001" + "9c40008f" + "04ffff00"));
    }

    @Test
    void closesConnectionsWithTooLongHeader() {
        assertCloses(host.address(), ("PROXY UNKNOWN " + "x".repeat(200)).getBytes(US_ASCII));
        assertCloses(host.address(), version2(PROXY, TCP4, "00".repeat(10_000)));
    }

    @Test
    void closesTlsConnectionsWithoutHeader() throws IOException, GeneralSecurityException {
        assertCloses(host.tlsAddress(), RawTls.clientHello());
    }

    private static void assertCloses(InetSocketAddress server, byte[] sent) {
        int before = host.hits("proxy-header");
        try (ImapClient client = connect(server, sent)) {
            assertTrue(client.readsEnd());
        }
        eventually(() -> host.hits("proxy-header") == before + 1);
    }

    /** A balancer may open and close a connection to see whether the server runs. */
    @Test
    void ignoresPortChecks() throws IOException {
        int before = host.hits("proxy-header");
        try (var check = new Socket()) {
            check.connect(host.address());
            check.shutdownOutput();
            assertEquals(-1, check.getInputStream().read());
        }
        assertEquals(before, host.hits("proxy-header"));
    }

    @Test
    void closesSilentConnections() {
        Duration longTime = Duration.ofMinutes(10);
        var timeouts =
                new Timeouts(
                        Duration.ofSeconds(1),
                        longTime,
                        longTime,
                        longTime,
                        longTime,
                        longTime,
                        longTime);
        try (CulverHost impatient = host("127.0.0.1", 1_000, timeouts);
                ImapClient silent = ImapClient.connect(impatient.address());
                ImapClient half =
                        connect(impatient.address(), "PROXY TCP4 192".getBytes(US_ASCII))) {
            assertTrue(silent.readsEnd());
            assertTrue(half.readsEnd());
            eventually(() -> impatient.hits("proxy-header") == 2);
        }
    }

    /** Connections without header are limited together with other unauthenticated ones. */
    @Test
    void closesOneOfTooManySilentConnections() {
        try (CulverHost small = host("127.0.0.1", 2, Timeouts.STANDARD);
                ImapClient first = ImapClient.connect(small.address());
                ImapClient second = ImapClient.connect(small.address());
                ImapClient third = ImapClient.connect(small.address())) {
            eventually(() -> small.hits("connections-before-login") == 1);
            List<ImapClient> clients = List.of(first, second, third);
            long served =
                    IntStream.range(0, 3)
                            .filter(i -> isServed(clients.get(i), version1("192.0.2." + i)))
                            .count();
            assertEquals(2, served);
        }
    }

    private static boolean isServed(ImapClient client, byte[] header) {
        try {
            client.send(header);
            return client.read().startsWith("* OK");
        } catch (UncheckedIOException closed) {
            return false;
        }
    }

    @Test
    void acceptsNoHeaderFromOthers() {
        try (CulverHost elsewhere = host("192.0.2.0/24", 1_000, Timeouts.STANDARD);
                ImapClient client = connect(elsewhere.address(), version1("192.0.2.1"))) {
            assertGreets(client);
            assertEquals("* BYE This address may not send a PROXY header", client.read().text());
        }
    }
}
