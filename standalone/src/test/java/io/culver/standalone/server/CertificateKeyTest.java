package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.PrivateFiles;
import io.culver.imap.netty.CertificateFiles;
import io.culver.imap.netty.CertifiedKey;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CertificateKeyTest {
    @TempDir private Path data;

    /** {@code openssl ecparam -genkey} writes such keys. RFC 5915 §4 */
    @Test
    void mayHaveTheFormatForEllipticCurves() throws IOException {
        SelfSignedCertificate pair = SelfSignedCertificate.in(data, Instant.now());
        var certificate = (X509CertificateHolder) read(pair.certificate());
        var standard = (PrivateKeyInfo) read(pair.key());
        var elliptic =
                new ECPrivateKey(
                        256,
                        ECPrivateKey.getInstance(standard.parsePrivateKey()).getKey(),
                        certificate.getSubjectPublicKeyInfo().getPublicKeyData(),
                        standard.getPrivateKeyAlgorithm().getParameters());
        Path key = data.resolve("elliptic.pem");
        try (var writer = new PemWriter(Files.newBufferedWriter(key))) {
            writer.writeObject(new PemObject("EC PRIVATE KEY", elliptic.getEncoded()));
        }
        assertCanBeUsed(pair.certificate(), key);
    }

    /** Netty's OpenSSL accepts such a key at the start, and then fails for every client. */
    @Test
    void mayBeEd25519() throws IOException, GeneralSecurityException {
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        var name = new X500Name("CN=localhost");
        Instant now = Instant.now();
        X509CertificateHolder certificate =
                new Issuer(name, Issuer.newKeys().getPrivate())
                        .certify(name, keys.getPublic(), now, now.plusSeconds(3600), List.of());
        Path chain = data.resolve("chain.pem");
        Path key = data.resolve("key.pem");
        PrivateFiles.write(chain, Issuer.pem(certificate));
        PrivateFiles.write(key, Issuer.pem(keys.getPrivate()));
        assertCanBeUsed(chain, key);
    }

    /**
     * In the order of the file: r is the root, i the intermediate, s the server's, x a stranger's.
     */
    @ParameterizedTest
    @ValueSource(strings = {"sir", "ris", "sri", "isr", "ssir", "xrsi"})
    void mayBelongToAnyCertificateOfItsFile(String order)
            throws IOException, GeneralSecurityException {
        KeyPair root = Issuer.newKeys();
        KeyPair intermediate = Issuer.newKeys();
        KeyPair server = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        Map<Character, String> certificates =
                Map.of(
                        'r', certificate("r", root, "r", root),
                        'i', certificate("i", intermediate, "r", root),
                        's', certificate("s", server, "i", intermediate),
                        'x',
                                certificate(
                                        "x",
                                        KeyPairGenerator.getInstance("Ed448").generateKeyPair(),
                                        "r",
                                        root));
        Path chain = data.resolve("chain.pem");
        for (int i = 0; i < order.length(); i++) {
            Files.writeString(
                    chain,
                    certificates.get(order.charAt(i)),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
        Path key = data.resolve("key.pem");
        PrivateFiles.write(key, Issuer.pem(server.getPrivate()));

        assertEquals(
                List.of("CN=s", "CN=i", "CN=r"),
                CertifiedKey.read(new CertificateFiles(chain, key)).chain().stream()
                        .map(it -> it.getSubjectX500Principal().getName())
                        .toList());
    }

    private static String certificate(String name, KeyPair own, String issuer, KeyPair signing)
            throws IOException {
        Instant now = Instant.now();
        return Issuer.pem(
                new Issuer(new X500Name("CN=" + issuer), signing.getPrivate())
                        .certify(
                                new X500Name("CN=" + name),
                                own.getPublic(),
                                now,
                                now.plusSeconds(3600),
                                List.of()));
    }

    private void assertCanBeUsed(Path chain, Path key) throws IOException {
        Map<String, Object> keys =
                Map.of(
                        "culver.store",
                        "memory",
                        "culver.data",
                        data.toString(),
                        "culver.imap.port",
                        0,
                        "culver.imap.tls-port",
                        0,
                        "culver.imap.certificate",
                        chain.toString(),
                        "culver.imap.key",
                        key.toString());
        try (CulverServer server = CulverServer.start(Settings.of(keys));
                ImapClient client =
                        ImapClient.connectTlsTrustingAll(
                                server.frontend().orElseThrow().tlsAddress().orElseThrow())) {
            assertTrue(client.read().startsWith("* OK"));
        }
    }

    private static Object read(Path file) throws IOException {
        try (var parser = new PEMParser(Files.newBufferedReader(file))) {
            return parser.readObject();
        }
    }
}
