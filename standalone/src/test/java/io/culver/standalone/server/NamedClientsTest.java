package io.culver.standalone.server;

import static io.culver.standalone.server.ProxiedClient.connectFrom;
import static io.culver.standalone.server.ProxiedClient.upTo;
import static io.culver.standalone.server.ProxiedClient.version1;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.login.ListHeldLogins;
import io.culver.node.admin.login.ListLogins;
import io.culver.node.admin.login.ListSessions;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Webmail and proxies name their clients. Only 127.0.0.1 is trusted. */
@Tag("slow")
class NamedClientsTest {
    private static final String LOCAL_WEBMAIL = "127.0.0.1";
    private static final String BALANCER = "127.0.0.2";
    private static final String WEBMAIL = "127.0.0.3";
    private static final String BUSY_WEBMAIL = "127.0.0.4";
    private static final String FAR_WEBMAIL = "192.0.2.1";
    private static final String ACCEPTED = "a OK ID completed";
    private static final String UNLISTED = ACCEPTED + ". This address may not name a client";
    private static final String TOO_LATE =
            ACCEPTED + ". A client can be named only before the login";
    private static final int CONNECTIONS = 5;
    private static final LoggedLines LOG = new LoggedLines("TEXT");

    @TempDir private static Path folder;
    private static CulverServer server;
    private static AdministrationClient administration;

    @BeforeAll
    static void start() throws IOException {
        SelfSignedCertificate pair = SelfSignedCertificate.in(folder, Instant.now());
        Map<String, Object> keys = new HashMap<>();
        keys.put("culver.store", "memory");
        keys.put("culver.data", folder.resolve("data").toString());
        List.of("imap.port", "imap.tls-port", "pop3.port", "pop3.tls-port", "sieve.port")
                .forEach(port -> keys.put("culver." + port, 0));
        keys.put("culver.pop3.enabled", true);
        keys.put("culver.sieve.enabled", true);
        keys.put("culver.imap.certificate", pair.certificate().toString());
        keys.put("culver.imap.key", pair.key().toString());
        keys.put("culver.imap.proxy-protocol-from", BALANCER);
        keys.put("culver.imap.tls-ended-by", "127.0.0.1, 127.0.0.2, 127.0.1.0/24");
        keys.put("culver.imap.client-address-from", "127.0.0.0/29, " + FAR_WEBMAIL);
        keys.put("culver.limits.trusted-networks", LOCAL_WEBMAIL);
        keys.put("culver.limits.connections-per-minute", CONNECTIONS);
        keys.put("culver.limits.connections-before-login", CONNECTIONS);
        keys.put("culver.limits.connections-per-user-and-address", 1);
        server = CulverServer.start(Settings.of(keys));
        administration = AdministrationClient.open(folder.resolve("data"));
        LOG.listen();
    }

    @AfterAll
    static void stop() {
        LOG.leave();
        administration.close();
        server.close();
    }

    private static LoginName add(String user) {
        var name = new LoginName(user);
        administration.addAccount(name, Secret.of("right"));
        return name;
    }

    private static OperationsClient operations() {
        return new OperationsClient(administration.channel());
    }

    private static LmtpClient imap(String source, String header) throws IOException {
        InetSocketAddress port = server.frontend().orElseThrow().address().orElseThrow();
        LmtpClient client = connectFrom(source, port, header);
        client.play("S: * OK");
        return client;
    }

    /** Returns the tagged response. */
    private static String name(String address, LmtpClient client) throws IOException {
        client.send(
                "a ID (\"name\" \"Webmail\" \"X-Originating-IP\" \"%s\" \"x-originating-port\" \"4711\")\r\n"
                        .formatted(address));
        client.play("S: * ID");
        return client.reply();
    }

    /** The addresses that are delayed after wrong passwords for this user. */
    private static List<String> guessers(String user) {
        return operations().run(new ListHeldLogins()).held().stream()
                .filter(it -> it.account().equals(Optional.of(new LoginName(user))))
                .flatMap(it -> it.from().stream())
                .toList();
    }

    private static void guessTwice(String user, LmtpClient client) throws IOException {
        client.play("C: b LOGIN %1$s one\nS: b NO\nC: c LOGIN %1$s two\nS: c NO".formatted(user));
    }

    private static void assertLastLoginFrom(String address) {
        String line = LOG.containing("Login succeeded", "Login failed").getLast();
        assertTrue(line.contains("source.ip=\"" + address + '"'), line);
    }

    /** A named address is never trusted. */
    @ParameterizedTest
    @ValueSource(strings = {"198.51.100.1", "127.0.0.1"})
    void delaysAGuesserBehindTrustedWebmail(String address) throws IOException {
        String user = add("at" + address).value();
        try (LmtpClient client = imap(LOCAL_WEBMAIL, "")) {
            assertEquals(ACCEPTED, name(address, client));
            guessTwice(user, client);
        }
        assertLastLoginFrom(address);
        assertEquals(List.of(address), guessers(user));
    }

    @Test
    void logSessionsAndHistoryHaveTheClient() throws IOException, InterruptedException {
        LoginName user = add("grace");
        try (LmtpClient client = imap(LOCAL_WEBMAIL, "")) {
            assertEquals(ACCEPTED, name("198.51.100.2", client));
            client.play("C: b LOGIN grace right\nS: b OK");
            var sessions = new ListSessions(Optional.of(user), Optional.empty(), Optional.empty());
            eventually(() -> !operations().run(sessions).sessions().isEmpty());
            assertEquals(
                    "198.51.100.2", operations().run(sessions).sessions().getFirst().address());
        }
        LOG.await("Login succeeded", "source.ip=\"198.51.100.2\" source.port=\"4711\"");
        var history = new ListLogins(user);
        eventually(() -> !operations().run(history).logins().isEmpty());
        assertEquals("198.51.100.2", operations().run(history).logins().getFirst().address());
    }

    @Test
    void aNamedClientGainsNeitherPlaintextNorTheRightToName() throws IOException {
        add("alan");
        try (LmtpClient client = imap(WEBMAIL, "")) {
            assertEquals(ACCEPTED, name("127.0.0.1", client));
            assertEquals(ACCEPTED + ". The client is named already", name("198.51.100.3", client));
            client.play("C: b LOGIN alan right\nS: b NO [PRIVACYREQUIRED]");
        }
    }

    /** Dovecot's proxy names its client before STARTTLS. */
    @Test
    void theClientStaysAfterStartTlsAndUnauthenticate() throws IOException {
        add("barbara");
        try (LmtpClient client = imap(WEBMAIL, "")) {
            assertEquals(ACCEPTED, name("198.51.100.4", client));
            client.play("C: b STARTTLS\nS: b OK");
            client.encrypt();
            client.play("C: c LOGIN barbara right\nS: c OK\nC: d UNAUTHENTICATE\nS: d OK");
            assertEquals(TOO_LATE, name("198.51.100.5", client));
            client.play("C: e LOGIN barbara right\nS: e OK");
            assertLastLoginFrom("198.51.100.4");
        }
    }

    @Test
    void countsOnlyBeforeTheFirstLogin() throws IOException {
        add("edsger");
        try (LmtpClient client = imap(LOCAL_WEBMAIL, "")) {
            client.play("C: b LOGIN edsger right\nS: b OK");
            assertEquals(TOO_LATE, name("198.51.100.6", client));
            client.play("C: c UNAUTHENTICATE\nS: c OK");
            assertEquals(TOO_LATE, name("198.51.100.6", client));
            client.play("C: d LOGIN edsger right\nS: d OK");
            assertLastLoginFrom(LOCAL_WEBMAIL);
        }
    }

    @Test
    void ignoresAnUnlistedAddress() throws IOException, InterruptedException {
        add("donald");
        try (LmtpClient client = imap("127.0.1.1", "")) {
            assertEquals(UNLISTED, name("127.0.0.1", client));
            guessTwice("donald", client);
        }
        assertEquals(List.of("127.0.1.1"), guessers("donald"));
        LOG.await("Named client is ignored", "127.0.1.1", "may not name a client");
    }

    /** Even if the balancer itself is in a listed network. */
    @Test
    void behindABalancerTheAddressOfTheHeaderMustBeListed() throws IOException {
        try (LmtpClient webmail = imap(BALANCER, version1(FAR_WEBMAIL));
                LmtpClient stranger = imap(BALANCER, version1("203.0.113.1"));
                LmtpClient unknown = imap(BALANCER, "PROXY UNKNOWN\r\n")) {
            assertEquals(ACCEPTED, name("198.51.100.7", webmail));
            assertEquals(UNLISTED, name("198.51.100.7", stranger));
            assertEquals(UNLISTED, name("198.51.100.7", unknown));
        }
    }

    @Test
    void aClientThatIsNoAddressEndsTheExemptionOfWebmail() throws IOException {
        add("niklaus");
        try (LmtpClient client = imap(LOCAL_WEBMAIL, "")) {
            assertEquals("a BAD The client's address is no IP address", name("localhost", client));
            guessTwice("niklaus", client);
        }
        assertEquals(List.of(LOCAL_WEBMAIL), guessers("niklaus"));
    }

    @Test
    void aConnectionCountsForTheClientInsteadOfWebmail() throws IOException {
        for (int i = 0; i < 2 * CONNECTIONS; i++) {
            try (LmtpClient client = imap(BUSY_WEBMAIL, "")) {
                assertEquals(ACCEPTED, name("203.0.113." + (100 + i), client));
            }
        }
        int accepted = 0;
        while (accepted < 10 * CONNECTIONS && isAcceptedFor("203.0.113.2")) {
            accepted++;
        }
        // The limit admits a further connection every few seconds.
        assertTrue(accepted >= CONNECTIONS && accepted < 2 * CONNECTIONS, "accepted: " + accepted);
        assertTrue(isAcceptedFor("203.0.113.3"));
    }

    private static boolean isAcceptedFor(String address) throws IOException {
        try (LmtpClient client = imap(BUSY_WEBMAIL, "")) {
            return !name(address, client).startsWith("* BYE [LIMIT]");
        }
    }

    @Test
    void connectionsOfAUserCountByTheNamedAddress() throws IOException {
        add("ken");
        try (LmtpClient first = imap(LOCAL_WEBMAIL, "");
                LmtpClient same = imap(LOCAL_WEBMAIL, "");
                LmtpClient other = imap(LOCAL_WEBMAIL, "")) {
            assertEquals(ACCEPTED, name("203.0.113.4", first));
            assertEquals(ACCEPTED, name("203.0.113.4", same));
            assertEquals(ACCEPTED, name("203.0.113.5", other));
            first.play("C: b LOGIN ken right\nS: b OK");
            same.play("C: b LOGIN ken right\nS: b NO [UNAVAILABLE] Too many connections");
            other.play("C: b LOGIN ken right\nS: b OK");
        }
    }

    @Test
    void namedClientsCountAsUnauthenticated() throws IOException {
        List<LmtpClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i <= CONNECTIONS; i++) {
                clients.add(imap(LOCAL_WEBMAIL, ""));
                assertEquals(ACCEPTED, name("203.0.113." + (200 + i), clients.getLast()));
            }
            clients.getFirst().play("S: * BYE [LIMIT] Too many unauthenticated connections");
        } finally {
            for (LmtpClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void pop3HasXclient() throws IOException {
        add("dennis");
        InetSocketAddress port = server.pop3().orElseThrow().address();
        try (LmtpClient proxy = connectFrom(LOCAL_WEBMAIL, port, "");
                LmtpClient stranger = connectFrom("127.0.1.2", port, "")) {
            proxy.play(
                    """
                    S: +OK [XCLIENT] Culver ready
                    C: XCLIENT ADDR=42
                    S: -ERR The client's address is no IP address
                    C: XCLIENT ADDR=198.51.100.8 PORT=4711 SESSION=a+b/c= TTL=4
                    S: +OK
                    C: XCLIENT ADDR=198.51.100.9
                    S: -ERR The client is named already
                    C: USER dennis
                    S: +OK
                    C: PASS right
                    S: +OK
                    C: XCLIENT ADDR=198.51.100.9
                    S: -ERR
                    """);
            assertLastLoginFrom("198.51.100.8");
            stranger.play("S: +OK Culver ready\nC: XCLIENT ADDR=127.0.0.1");
            stranger.play("S: -ERR This address may not name a client");
        }
    }

    @Test
    void manageSieveHasXclient() throws IOException {
        add("ada");
        InetSocketAddress port = server.scripts().orElseThrow();
        try (LmtpClient proxy = connectFrom(LOCAL_WEBMAIL, port, "");
                LmtpClient stranger = connectFrom("127.0.1.3", port, "")) {
            assertTrue(upTo("OK", proxy).contains("\n\"XCLIENT\"\n"));
            proxy.play("C: XCLIENT ADDR=2001:db8::1 PORT=none\nS: OK");
            proxy.play("C: AUTHENTICATE \"PLAIN\" \"AGFkYQByaWdodA==\"\nS: OK");
            assertLastLoginFrom("2001:db8:0:0:0:0:0:1");
            assertFalse(upTo("OK", stranger).contains("XCLIENT"));
            stranger.play(
                    "C: XCLIENT ADDR=127.0.0.1\nS: NO \"This address may not name a client\"");
        }
    }
}
