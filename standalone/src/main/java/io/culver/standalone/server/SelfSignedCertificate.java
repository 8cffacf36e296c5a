package io.culver.standalone.server;

import io.culver.file.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;

/** A self-signed certificate for {@code localhost}, with which the demo offers TLS. */
public record SelfSignedCertificate(Path certificate, Path key) {
    private static final Duration VALIDITY = Duration.ofDays(365);

    /** Reuses the certificate in this directory, or creates one if it is missing or empty. */
    public static SelfSignedCertificate in(Path folder, Instant now) throws IOException {
        var pair =
                new SelfSignedCertificate(
                        folder.resolve("demo-certificate.pem"), folder.resolve("demo-key.pem"));
        if (pair.certificate.toFile().length() == 0 || pair.key.toFile().length() == 0) {
            pair.create(now);
        }
        return pair;
    }

    /** Connects by TLS to a server, which must have this certificate. */
    public Socket connect(InetSocketAddress server) throws IOException {
        try (InputStream pem = Files.newInputStream(certificate)) {
            var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            var tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            return tls.getSocketFactory().createSocket(server.getAddress(), server.getPort());
        } catch (GeneralSecurityException unusable) {
            throw new IOException(certificate + " cannot be trusted", unusable);
        }
    }

    private void create(Instant now) throws IOException {
        KeyPair keys = Issuer.newKeys();
        X500Name name = new X500Name("CN=localhost");
        GeneralName[] names = {
            new GeneralName(GeneralName.dNSName, "localhost"),
            new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
            new GeneralName(GeneralName.iPAddress, "::1")
        };
        List<Extension> extensions =
                List.of(
                        Extension.create(
                                Extension.subjectAlternativeName, false, new GeneralNames(names)),
                        Extension.create(
                                Extension.basicConstraints, true, new BasicConstraints(true)));
        X509CertificateHolder made =
                new Issuer(name, keys.getPrivate())
                        .certify(name, keys.getPublic(), now, now.plus(VALIDITY), extensions);
        PrivateFiles.write(key, Issuer.pem(keys.getPrivate()));
        PrivateFiles.write(certificate, Issuer.pem(made));
    }
}
