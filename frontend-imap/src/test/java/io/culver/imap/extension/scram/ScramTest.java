package io.culver.imap.extension.scram;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.netty.TlsFiles;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ScramClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins by SCRAM over TLS, with and without channel binding. */
class ScramTest {
    private static final byte[] NONE = {};

    @TempDir private static Path folder;
    private static TlsFiles certificate;
    private static CulverHost host;

    @BeforeAll
    static void start() throws Exception {
        certificate = ScratchCertificate.in(folder).withExportedKeys();
        host = new CulverHost(Optional.of(certificate));
        host.newAccount();
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    private static ImapClient connect() {
        ImapClient client = host.connect();
        client.read();
        client.startTlsTrustingAll();
        return client;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** Reads a challenge. */
    private static String challenge(ImapClient client) {
        String line = client.read().text();
        assertTrue(line.startsWith("+ "), line);
        return new String(Base64.getDecoder().decode(line.substring(2)), UTF_8);
    }

    /** Sends the client's messages. Returns the tagged response. */
    private static String logIn(ImapClient client, String mechanism, ScramClient scram) {
        client.sendLine("a AUTHENTICATE " + mechanism + " " + base64(scram.firstMessage()));
        client.sendLine(base64(scram.finalMessage(challenge(client))));
        String line = client.read().text();
        if (line.startsWith("+ ")) {
            String last = new String(Base64.getDecoder().decode(line.substring(2)), UTF_8);
            assertTrue(scram.accepts(last), last);
            client.sendLine("");
            line = client.read().text();
        }
        return line;
    }

    private static byte[] endPoint() throws IOException, GeneralSecurityException {
        try (InputStream file = Files.newInputStream(certificate.chain())) {
            return MessageDigest.getInstance("SHA-256")
                    .digest(
                            CertificateFactory.getInstance("X.509")
                                    .generateCertificate(file)
                                    .getEncoded());
        }
    }

    @Test
    void provesThePasswordWithoutSendingIt() {
        try (ImapClient client = connect()) {
            var scram = new ScramClient(host.login(), CulverHost.PASSWORD, "nonce1");
            String response = logIn(client, "SCRAM-SHA-256", scram);

            assertTrue(response.startsWith("a OK [CAPABILITY "), response);
            assertTrue(client.command("SELECT INBOX").isOk());
        }
    }

    @Test
    void refusesAWrongPassword() {
        try (ImapClient client = connect()) {
            var scram = new ScramClient(host.login(), "wrong", "nonce2");
            assertEquals(
                    "a NO [AUTHENTICATIONFAILED] Authentication failed",
                    logIn(client, "SCRAM-SHA-256", scram));
        }
    }

    @Test
    void bindsTheLoginToTheServersCertificate() throws Exception {
        try (ImapClient client = connect()) {
            var scram =
                    new ScramClient(
                            "p=tls-server-end-point,,",
                            endPoint(),
                            host.login(),
                            CulverHost.PASSWORD,
                            "nonce3");
            String response = logIn(client, "SCRAM-SHA-256-PLUS", scram);

            assertTrue(response.startsWith("a OK "), response);
        }
    }

    @Test
    void bindsTheLoginToAKeyOfTheTlsSession() {
        try (ImapClient client = connect()) {
            var scram =
                    new ScramClient(
                            "p=tls-exporter,,",
                            client.exportedKey(),
                            host.login(),
                            CulverHost.PASSWORD,
                            "nonce7");
            String response = logIn(client, "SCRAM-SHA-256-PLUS", scram);

            assertTrue(response.startsWith("a OK "), response);
        }
    }

    /** As if somebody in between had another certificate. */
    @Test
    void refusesTheBindingOfAnotherCertificate() throws Exception {
        byte[] other = endPoint();
        other[0]++;
        try (ImapClient client = connect()) {
            var scram =
                    new ScramClient(
                            "p=tls-server-end-point,,",
                            other,
                            host.login(),
                            CulverHost.PASSWORD,
                            "nonce4");
            String response = logIn(client, "SCRAM-SHA-256-PLUS", scram);

            assertTrue(response.startsWith("a NO "), response);
        }
    }

    /** A client that writes {@code y} was not shown the mechanism with a binding. RFC 5802 §6 */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    SCRAM-SHA-256      | y,,
                    SCRAM-SHA-256      | p=tls-server-end-point,,
                    SCRAM-SHA-256-PLUS | n,,
                    SCRAM-SHA-256-PLUS | p=tls-unique,,
                    SCRAM-SHA-256-PLUS | p=n,,
                    """)
    void refusesHeadersThatDoNotFit(String mechanism, String header) {
        try (ImapClient client = connect()) {
            var scram = new ScramClient(header, NONE, host.login(), CulverHost.PASSWORD, "nonce5");
            client.sendLine("a AUTHENTICATE " + mechanism + " " + base64(scram.firstMessage()));
            String response = client.read().text();
            assertTrue(response.startsWith("a NO [AUTHENTICATIONFAILED]"), response);
        }
    }

    /** The client cancels if it does not accept the server's proof. */
    @Test
    void aClientThatCancelsIsNotLoggedIn() {
        try (ImapClient client = connect()) {
            var scram = new ScramClient(host.login(), CulverHost.PASSWORD, "nonce6");
            client.sendLine("a AUTHENTICATE SCRAM-SHA-256 " + base64(scram.firstMessage()));
            client.sendLine(base64(scram.finalMessage(challenge(client))));
            assertTrue(scram.accepts(challenge(client)));
            client.sendLine("*");

            assertTrue(client.read().text().startsWith("a BAD "));
            assertFalse(client.command("SELECT INBOX").isOk());
        }
    }
}
