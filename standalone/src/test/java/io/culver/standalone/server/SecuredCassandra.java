package io.culver.standalone.server;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import io.culver.imap.netty.CertificateFiles;
import io.culver.imap.netty.CertifiedKey;
import io.culver.proto.trust.ProcessRole;
import io.culver.testkit.Compilers;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;

/** A Cassandra node that requires a password, and a certificate from clients that use TLS. */
record SecuredCassandra(TrustedProcesses certificates, CassandraProcess node)
        implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String STORE_PASSWORD = "keystore";

    /** Starts a node, and issues certificates for it and for each role in this directory. */
    static SecuredCassandra start(Path directory, Instant now)
            throws IOException, GeneralSecurityException {
        TrustedProcesses certificates = TrustedProcesses.in(directory, now);
        Files.writeString(directory.resolve("password"), "cassandra\n"); // of its first user
        writeKeyStore(directory, now);
        Map<String, String> settings =
                Map.of(
                        "authenticator",
                        "PasswordAuthenticator",
                        "authorizer",
                        "CassandraAuthorizer",
                        "client_encryption_options",
                        """
                        {enabled: true, optional: true, require_client_auth: true, \
                        store_type: PKCS12, keystore: %1$s, keystore_password: %2$s, \
                        truststore: %1$s, truststore_password: %2$s}\
                        """
                                .formatted(directory.resolve("node.p12"), STORE_PASSWORD));
        Map<String, String> options =
                Map.of(
                        "JAVA_TOOL_OPTIONS",
                        Compilers.OPTION + " -Dcassandra.superuser_setup_delay_ms=0");
        var started =
                new SecuredCassandra(
                        certificates,
                        CassandraNode.ring(
                                        1,
                                        _ ->
                                                new NodeSetting(
                                                        CommitLogSync.PERIODIC, settings, options))
                                .getFirst());
        started.logIn().close();
        return started;
    }

    /** Logs in as the first user, whom Cassandra creates some time after its start. */
    CqlSession logIn() {
        Instant deadline = Instant.now().plus(PATIENCE);
        while (true) {
            try {
                return CqlSession.builder()
                        .addContactPoint(node.contactPoint())
                        .withLocalDatacenter(node.datacenter())
                        .withAuthCredentials("cassandra", "cassandra")
                        .withConfigLoader(
                                DriverConfigLoader.programmaticBuilder()
                                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, PATIENCE)
                                        .build())
                        .build();
            } catch (AllNodesFailedException e) {
                if (Instant.now().isAfter(deadline)) {
                    throw e;
                }
            }
        }
    }

    /** The node's certificate and key, and the authority's certificate. */
    private static void writeKeyStore(Path directory, Instant now)
            throws IOException, GeneralSecurityException {
        CertifiedKey authority =
                CertifiedKey.read(
                        new CertificateFiles(
                                directory.resolve("authority.pem"),
                                directory.resolve("authority-key.pem")));
        KeyPair keys = Issuer.newKeys();
        var address = new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        Certificate certificate =
                new JcaX509CertificateConverter()
                        .getCertificate(
                                new Issuer(new X500Name("CN=Culver authority"), authority.key())
                                        .certify(
                                                new X500Name("CN=node"),
                                                keys.getPublic(),
                                                now,
                                                now.plus(Duration.ofDays(1)),
                                                List.of(
                                                        Extension.create(
                                                                Extension.subjectAlternativeName,
                                                                false,
                                                                address))));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        Certificate[] chain = {certificate, authority.certificate()};
        store.setKeyEntry("node", keys.getPrivate(), STORE_PASSWORD.toCharArray(), chain);
        store.setCertificateEntry("authority", authority.certificate());
        try (OutputStream file = Files.newOutputStream(directory.resolve("node.p12"))) {
            store.store(file, STORE_PASSWORD.toCharArray());
        }
    }

    /** What a mailbox service needs to log in as the first user. */
    Map<String, Object> settings() {
        Map<String, Object> keys = new HashMap<>();
        keys.put("culver.store", "cassandra");
        certificates
                .settings(ProcessRole.MAILBOX)
                .forEach((key, file) -> keys.put(key.replace("services", "cassandra"), file));
        keys.put("culver.cassandra.contact-points", "127.0.0.1:" + node.contactPoint().getPort());
        keys.put("culver.cassandra.allow-periodic-sync", true);
        keys.put("culver.cassandra.username", "cassandra");
        keys.put(
                "culver.cassandra.password-file",
                certificates.directory().resolve("password").toString());
        return keys;
    }

    @Override
    public void close() {
        node.close();
    }
}
