package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.source.certificate.ClientCertificates;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins by EXTERNAL. RFC 4422 §A */
@Tag("slow")
class ClientCertificateTest {
    private static final String ADA = "ada@example.org";
    private static final String REFUSED = "NO [AUTHENTICATIONFAILED] Authentication failed";

    @TempDir private Path data;

    private final Instant now = Instant.now();
    private final ClientAuthority authority = new ClientAuthority("CN=Company", now);
    private Path authorityFile = Path.of("");
    private CulverServer server;

    /** A certificate with its key, as a client has it. */
    private record Owned(X509CertificateHolder certificate, KeyPair keys) {
        static Owned by(ClientAuthority authority, String address) throws IOException {
            KeyPair keys = Issuer.newKeys();
            return new Owned(authority.certify(address, keys), keys);
        }

        KeyManager[] managers() throws Exception {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            Certificate[] chain = {new JcaX509CertificateConverter().getCertificate(certificate)};
            store.setKeyEntry("own", keys.getPrivate(), new char[0], chain);
            var factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(store, new char[0]);
            return factory.getKeyManagers();
        }
    }

    @BeforeEach
    void start() throws IOException {
        authorityFile = data.resolve("clients.pem");
        Files.writeString(authorityFile, authority.pem());
        SelfSignedCertificate certificate = SelfSignedCertificate.in(data, now);
        server =
                CulverServer.start(
                        Settings.of(
                                Map.of(
                                        "culver.store", "memory",
                                        "culver.data", data.toString(),
                                        "culver.imap.port", 0,
                                        "culver.imap.tls-port", 0,
                                        "culver.imap.certificate",
                                                certificate.certificate().toString(),
                                        "culver.imap.key", certificate.key().toString(),
                                        "culver.login.client-authority",
                                                authorityFile.toString())));
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            administration.addAccount(new LoginName(ADA), Secret.of("secret"));
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ImapClient connect(KeyManager... own) {
        var client = ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        client.command("STARTTLS").orThrow();
        client.handshakeTrustingAll(own);
        return client;
    }

    private String logIn(Owned owned) throws Exception {
        try (ImapClient client = connect(owned.managers())) {
            return client.command("AUTHENTICATE EXTERNAL =").status();
        }
    }

    @Test
    void opensTheAccountOfTheAddressInTheCertificate() throws Exception {
        try (ImapClient client = connect(Owned.by(authority, ADA).managers())) {
            String offered = client.command("CAPABILITY").untagged().getFirst().text();
            assertTrue(offered.contains("AUTH=EXTERNAL"), offered);
            client.command("AUTHENTICATE EXTERNAL =").orThrow();
            client.command("SELECT INBOX").orThrow();
        }
    }

    @Test
    void clientsWithoutACertificateCanUseTheirPassword() {
        try (ImapClient client = connect()) {
            String offered = client.command("CAPABILITY").untagged().getFirst().text();
            assertFalse(offered.contains("AUTH=EXTERNAL"), offered);
            assertEquals(
                    "NO [CANNOT] Unsupported authentication mechanism",
                    client.command("AUTHENTICATE EXTERNAL =").status());
            client.login(ADA, "secret").orThrow();
        }
    }

    @Test
    void refusesUnknownUsersAndCertificatesOfOthers() throws Exception {
        assertEquals(REFUSED, logIn(Owned.by(authority, "grace@example.org")));
        assertEquals(REFUSED, logIn(Owned.by(new ClientAuthority("CN=Company", now), ADA)));
    }

    @Test
    void refusesACertificateOnceItIsRevoked() throws Exception {
        Owned lost = Owned.by(authority, ADA);
        assertTrue(logIn(lost).startsWith("OK "));

        revoke(lost, authority.end());

        assertEquals(REFUSED, logIn(lost));
        assertTrue(logIn(Owned.by(authority, ADA)).startsWith("OK "));
    }

    @Test
    void refusesAllCertificatesOnceTheRevocationListHasExpired() throws Exception {
        revoke(Owned.by(authority, ADA), now.minus(Duration.ofHours(1)));

        assertEquals(REFUSED, logIn(Owned.by(authority, ADA)));
    }

    @Test
    void appliesARevocationListToItsOwnAuthorityOnly() throws Exception {
        var other = new ClientAuthority("CN=Partner", now);
        Files.writeString(authorityFile, Issuer.pem(other.own()), StandardOpenOption.APPEND);
        revoke(Owned.by(authority, ADA), now.minus(Duration.ofHours(1)));
        var certificates = new ClientCertificates(authorityFile, "", Clock.systemUTC());
        var chain = List.of(Octets.wrap(Owned.by(other, ADA).certificate().getEncoded()));

        assertEquals(
                new LoginName(ADA), certificates.verify(Credential.certificate(chain)).login());
    }

    private void revoke(Owned lost, Instant nextUpdate) throws Exception {
        Date begin = Date.from(now.minus(Duration.ofHours(2)));
        var list = new X509v2CRLBuilder(authority.name(), begin);
        list.setNextUpdate(Date.from(nextUpdate));
        list.addCRLEntry(lost.certificate().getSerialNumber(), begin, CRLReason.keyCompromise);
        var signer = new JcaContentSignerBuilder("SHA256withECDSA");
        Files.writeString(
                authorityFile,
                Issuer.pem(list.build(signer.build(authority.keys().getPrivate()))),
                StandardOpenOption.APPEND);
    }
}
