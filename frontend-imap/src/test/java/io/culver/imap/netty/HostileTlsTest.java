package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.RawTls;
import io.culver.imap.host.SecureHost;
import io.culver.imap.host.TrustingSocket;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Invalid and outdated TLS handshakes, and STARTTLS at the wrong time. RFC 9325, RFC 9051 §6.2.1
 */
@Tag("slow")
class HostileTlsTest {

    private static final int TLS_1_0 = 0x0301;
    private static final int TLS_1_1 = 0x0302;
    private static final int TLS_1_2 = 0x0303;
    private static final int ECDHE_ECDSA_AES_128_GCM = 0xC02B;
    private static final int PROTOCOL_VERSION = 70;

    @RegisterExtension static final SecureHost SERVER = new SecureHost();

    /** The first nine octets announce a handshake message of 16 MiB. */
    @Test
    void refusesAHugeHandshake() throws IOException {
        try (RawTls client = new RawTls(SERVER.host().tlsAddress())) {
            client.send(new byte[] {22, 3, 1, 0, 4, 1, (byte) 0xFF, (byte) 0xFF, (byte) 0xFF});
            assertTrue(client.readToEnd().length <= 7, "an alert at most");
        }
    }

    @Test
    void sendsTheSameCertificateForAnyServerName() throws Exception {
        for (int i = 0; i < 300; i++) {
            try (SSLSocket socket = socket()) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setServerNames(List.of(new SNIHostName("n" + i + ".example.org")));
                socket.setSSLParameters(parameters);
                socket.startHandshake();
                assertEquals(1, socket.getSession().getPeerCertificates().length);
            }
        }
    }

    @Test
    void refusesOtherAlpnProtocols() throws Exception {
        try (SSLSocket socket = socket()) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"http/1.1"});
            socket.setSSLParameters(parameters);
            var refused = assertThrows(IOException.class, socket::startHandshake);
            String text = String.valueOf(refused.getMessage());
            assertTrue(text.contains("no_application_protocol"), text);
        }
    }

    /** RFC 8996, RFC 9325 §3.1.1 */
    @ParameterizedTest
    @ValueSource(ints = {0x0300, TLS_1_0, TLS_1_1})
    void refusesOldVersions(int version) throws IOException {
        try (RawTls client = new RawTls(SERVER.host().tlsAddress())) {
            client.send(RawTls.oldClientHello(version, ECDHE_ECDSA_AES_128_GCM));
            assertEquals(PROTOCOL_VERSION, client.readAlert());
        }
    }

    /** NULL, export, RC4, DES, 3DES, anonymous. RFC 9325 §4.1 */
    @ParameterizedTest
    @ValueSource(ints = {0x0001, 0x0003, 0x0005, 0x0009, 0x000A, 0x0034})
    void refusesWeakCiphers(int cipherSuite) throws IOException {
        try (RawTls client = new RawTls(SERVER.host().tlsAddress())) {
            client.send(RawTls.oldClientHello(TLS_1_2, cipherSuite));
            assertEquals(40, client.readAlert(), "handshake_failure");
        }
    }

    /**
     * Proves that the server refuses the handshakes above only for their version or cipher suite.
     */
    @Test
    void acceptsAGoodCipher() throws IOException {
        try (RawTls client = new RawTls(SERVER.host().tlsAddress())) {
            client.send(RawTls.oldClientHello(TLS_1_2, ECDHE_ECDSA_AES_128_GCM));
            assertEquals(22, client.readKind(), "a ServerHello");
        }
    }

    /** RFC 9325 §3.5 */
    @Test
    void doesNotRenegotiate() throws Exception {
        try (SSLSocket socket = socket()) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
            socket.getOutputStream().write("a NOOP\r\n".getBytes(ISO_8859_1));
            assertEquals('*', socket.getInputStream().read());
            assertThrows(
                    IOException.class,
                    () -> {
                        socket.startHandshake();
                        socket.getInputStream().readAllBytes();
                    });
        }
    }

    /** Commands that an attacker injects after STARTTLS are discarded. Rule A4. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "b NOOP\r\n",
                "b LOGIN user1@example.org {13+}\r\ncorrect horse\r\n",
                "b LOGIN {20+}\r\nxx",
                "b LOGIN x {5}\r\n",
                "b AUTHENTICATE PLAIN\r\nAGEAYg==\r\n",
                "b NOOP ((((",
                "b NOOP\r\nc STARTTLS\r\nd NOOP\r\n"
            })
    void discardsInjectedCommands(String injected) {
        try (ImapClient client = SERVER.connect()) {
            client.send(("a STARTTLS\r\n" + injected).getBytes(ISO_8859_1));
            assertTrue(client.read().startsWith("a OK"));
            client.handshakeTrustingAll();
            client.sendLine("e CAPABILITY");
            String capabilities = client.read().text();
            assertTrue(capabilities.startsWith("* CAPABILITY"), capabilities);
            assertTrue(capabilities.contains("AUTH=PLAIN"), "not logged in: " + capabilities);
            assertTrue(client.read().startsWith("e OK"));
        }
    }

    @Test
    void discardsInjectedTlsRecords() {
        try (ImapClient client = SERVER.connect()) {
            client.send("a STARTTLS\r\n\u0016\u0003\u0001\0\u0005hello".getBytes(ISO_8859_1));
            assertTrue(client.read().startsWith("a OK"));
            client.handshakeTrustingAll();
            assertTrue(client.command("NOOP").isOk());
        }
    }

    @Test
    void startsTlsAfterEarlierCommands() {
        try (ImapClient client = SERVER.connect()) {
            client.send("a ID NIL\r\nb NOOP\r\nc STARTTLS\r\n".getBytes(ISO_8859_1));
            for (String start : List.of("* ID", "a OK", "b OK", "c OK")) {
                assertTrue(client.read().startsWith(start));
            }
            client.handshakeTrustingAll();
            assertTrue(client.command("NOOP").isOk());
        }
    }

    /** Rule A6. */
    @Test
    void readsStartTlsDuringSaslAsAResponse() {
        try (ImapClient client = SERVER.connectTls()) {
            client.sendLine("a AUTHENTICATE PLAIN");
            assertTrue(client.read().isContinuation());
            client.sendLine("STARTTLS");
            assertTrue(client.read().startsWith("a NO [AUTHENTICATIONFAILED]"));
        }
    }

    /** Rule A5. */
    @Test
    void startsTlsOnce() {
        try (ImapClient client = SERVER.connect()) {
            client.startTlsTrustingAll();
            assertTrue(client.command("STARTTLS").status().startsWith("BAD"));
            SERVER.host().login(client);
            assertTrue(client.command("STARTTLS").status().startsWith("BAD"));
            client.command("SELECT INBOX").orThrow();
            assertTrue(client.command("STARTTLS").status().startsWith("BAD"));
        }
        try (ImapClient client = SERVER.connectTls()) {
            assertTrue(client.command("STARTTLS").status().startsWith("BAD"));
        }
    }

    /** The right password and a wrong one get the same response. Rule A7. */
    @ParameterizedTest
    @CsvSource({"correct horse", "wrong"})
    void checksNoPasswordWithoutTls(String password) {
        int before = SERVER.host().hits("unencrypted-login");
        try (ImapClient client = SERVER.connect()) {
            String refused = client.login(SERVER.host().login(), password).status();
            assertTrue(refused.startsWith("NO [PRIVACYREQUIRED]"), refused);
            String sasl = client.command("AUTHENTICATE PLAIN").status();
            assertTrue(sasl.startsWith("NO [PRIVACYREQUIRED]"), sasl);
            assertFalse(client.command("SELECT INBOX").isOk());
        }
        assertEquals(before + 2, SERVER.host().hits("unencrypted-login"));
    }

    private static SSLSocket socket() throws Exception {
        return TrustingSocket.connect(SERVER.host().tlsAddress());
    }
}
