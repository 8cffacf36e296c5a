package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.culver.imap.netty.CertificateFiles;
import io.culver.model.DataSize;
import io.culver.model.Network;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.feature.spam.SpamFilter;
import io.culver.node.feature.spam.Verdict;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.config.Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Rspamd over {@code https}, outside the private networks. */
@Tag("slow")
@Isolated("changes the certificates that the process trusts")
class RspamdTlsTest {
    private static final byte[] LEARNED = "{\"success\":true}".getBytes(StandardCharsets.US_ASCII);

    @TempDir private Path folder;
    private SSLContext usual;
    private final List<String> passwords = new CopyOnWriteArrayList<>();

    @BeforeEach
    void noteTrust() throws GeneralSecurityException {
        usual = SSLContext.getDefault();
    }

    @AfterEach
    void trustAsBefore() {
        SSLContext.setDefault(usual);
    }

    /** Makes this the only CA of the JDK. */
    private static void trust(Path authority) throws IOException {
        SSLContext.setDefault(new ClientTls(authority, Optional.empty()).get());
    }

    private SpamFilter.Outcome learnAt(CertificateFiles files) throws IOException {
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(new ClientTls(files.chain(), Optional.of(files)).get()));
        server.createContext(
                "/",
                it -> {
                    try (it) {
                        it.getRequestBody().transferTo(OutputStream.nullOutputStream());
                        passwords.add(it.getRequestHeaders().getFirst("Password"));
                        it.sendResponseHeaders(200, LEARNED.length);
                        it.getResponseBody().write(LEARNED);
                    }
                });
        server.start();
        String address = "https://localhost:" + server.getAddress().getPort();
        PrivateNetworks networks = PrivateNetworks.only(List.of(Network.parse("127.0.0.2")));
        try (Settings settings =
                        Settings.of(
                                Map.of(
                                        "culver.spam.rspamd",
                                        address,
                                        "culver.spam.password",
                                        "q1"));
                SpamFilter filter = SpamFilters.open(settings.spam(), networks).orElseThrow()) {
            return filter.learn(
                    Verdict.SPAM, "a-M1", new DataSize(1), new ByteArrayInputStream(new byte[1]));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void onlyAServerWithATrustedCertificateGetsThePassword() throws Exception {
        var own = SelfSignedCertificate.in(folder, Instant.now());
        var files = new CertificateFiles(own.certificate(), own.key());
        String text = assertThrows(IOException.class, () -> learnAt(files)).toString();
        assertTrue(text.contains("SSLHandshakeException"), text);
        assertEquals(List.of(), passwords);

        trust(own.certificate());

        assertEquals(SpamFilter.Outcome.LEARNED, learnAt(files));
        assertEquals(List.of("q1"), passwords);
    }

    /** The certificates of processes have other names than localhost. */
    @Test
    void aTrustedCertificateForAnotherNameIsRefused() throws Exception {
        Path issued = folder.resolve("issued");
        CertificateAuthority.in(folder.resolve("ca"), Instant.now())
                .issue(issued, ProcessRole.MAILBOX, "");
        trust(issued.resolve("authority.pem"));

        var files =
                new CertificateFiles(issued.resolve("certificate.pem"), issued.resolve("key.pem"));
        String text = assertThrows(IOException.class, () -> learnAt(files)).toString();

        assertTrue(text.contains("localhost") && !text.contains("PKIX"), text);
        assertEquals(List.of(), passwords);
    }
}
