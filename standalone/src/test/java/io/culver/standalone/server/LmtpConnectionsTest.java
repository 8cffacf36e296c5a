package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An LMTP server with a certificate, behind a load balancer. */
@Tag("slow")
class LmtpConnectionsTest {
    private static final String ACCOUNT = "ada@example.org";
    private static final String PASSWORD = "correct horse";

    @TempDir private static Path folder;
    private static CulverServer server;

    @BeforeAll
    static void start() throws IOException {
        SelfSignedCertificate pair = SelfSignedCertificate.in(folder, Instant.now());
        server =
                CulverServer.start(
                        Settings.of(
                                Map.of(
                                        "culver.store",
                                        "memory",
                                        "culver.data",
                                        folder.resolve("data").toString(),
                                        "culver.imap.port",
                                        0,
                                        "culver.imap.tls-port",
                                        0,
                                        "culver.imap.certificate",
                                        pair.certificate().toString(),
                                        "culver.imap.key",
                                        pair.key().toString(),
                                        "culver.lmtp.enabled",
                                        true,
                                        "culver.lmtp.port",
                                        0,
                                        "culver.lmtp.proxy-protocol-from",
                                        "127.0.0.1",
                                        "culver.lmtp.xclient-from",
                                        "192.0.2.1")));
        try (var client = AdministrationClient.open(folder.resolve("data"))) {
            client.addAccount(new LoginName(ACCOUNT), Secret.of(PASSWORD));
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** A connection that the load balancer forwards for a client with this address. */
    private static LmtpClient connect(String address) throws IOException {
        var client = new LmtpClient(server.lmtp().orElseThrow().address());
        client.send("PROXY TCP4 " + address + " 127.0.0.1 40000 24\r\n");
        client.play("S: 220");
        return client;
    }

    private static List<String> extensions(LmtpClient client) throws IOException {
        client.send("LHLO mx.example.org\r\n");
        List<String> lines = new ArrayList<>(List.of(client.reply()));
        while (lines.getLast().startsWith("250-")) {
            lines.add(client.reply());
        }
        return lines.stream().map(line -> line.substring(4)).toList();
    }

    /** What was sent in plaintext after STARTTLS is no command. RFC 3207 §4.2 */
    @Test
    void encryptsConnections() throws IOException {
        try (LmtpClient client = connect("192.0.2.2")) {
            assertTrue(extensions(client).contains("STARTTLS"));
            client.send("STARTTLS\r\nRSET\r\n");
            client.play("S: 220 2.0.0");
            client.encrypt();
            client.play("C: MAIL FROM:<>\nS: 503 5.5.1 Send LHLO first");
            assertFalse(extensions(client).contains("STARTTLS"));
            client.play("C: STARTTLS\nS: 503 5.5.1");
            client.play(
                    """
                    C: MAIL FROM:<>
                    S: 250
                    C: RCPT TO:<ada@example.org>
                    S: 250
                    C: DATA
                    S: 354
                    C: Subject: secret
                    C:
                    C: .
                    S: 250
                    C: QUIT
                    S: 221
                    S: (closed)
                    """);
        }
        String received = received();
        assertTrue(received.contains("mx.example.org ([192.0.2.2])"), received);
        assertTrue(received.contains("with LMTPS id"), received);
    }

    private static String received() {
        try (ImapClient client =
                ImapClient.connectTlsTrustingAll(
                        server.frontend().orElseThrow().tlsAddress().orElseThrow())) {
            client.read();
            client.login(ACCOUNT, PASSWORD).orThrow();
            client.command("EXAMINE INBOX").orThrow();
            return client.command("FETCH * BODY.PEEK[HEADER.FIELDS (RECEIVED)]")
                    .orThrow()
                    .untagged()
                    .toString();
        }
    }

    @Test
    void closesConnectionsWithoutProxyHeader() throws IOException {
        try (var client = new LmtpClient(server.lmtp().orElseThrow().address())) {
            client.play("C: LHLO mx.example.org\nS: (closed)");
        }
    }

    @Test
    void letsOnlyKnownProxiesReportTheirClients() throws IOException {
        try (LmtpClient client = connect("192.0.2.2")) {
            assertFalse(extensions(client).contains("XCLIENT ADDR HELO"));
            client.play("C: XCLIENT ADDR=192.0.2.1\nS: 550 5.7.1");
        }
        try (LmtpClient client = connect("192.0.2.1")) {
            assertTrue(extensions(client).contains("XCLIENT ADDR HELO"));
            client.play("C: XCLIENT ADDR=192.0.2.2\nS: 220");
            assertTrue(extensions(client).contains("XCLIENT ADDR HELO"));
        }
    }
}
