package io.culver.standalone.backup;

import io.culver.imap.netty.CertificateFiles;
import io.culver.imap.netty.CertifiedKey;
import io.culver.standalone.server.SelfSignedCertificate;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A new certificate that a program and its client both present, and the only one that they trust.
 *
 * @param file a key store of type PKCS12
 */
record OwnCertificate(Path file, SSLContext context) {
    /** The directory protects the file. */
    static final String PASSWORD = "unused";

    /** Creates it in a directory that only its owner can enter. */
    static OwnCertificate in(Path directory, Instant now) throws IOException {
        SelfSignedCertificate made = SelfSignedCertificate.in(directory, now);
        Path file = directory.resolve("keys.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            CertifiedKey pair =
                    CertifiedKey.read(new CertificateFiles(made.certificate(), made.key()));
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    "own",
                    pair.key(),
                    PASSWORD.toCharArray(),
                    new Certificate[] {pair.certificate()});
            store.setCertificateEntry("trusted", pair.certificate());
            store.store(out, PASSWORD.toCharArray());
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, PASSWORD.toCharArray());
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return new OwnCertificate(file, context);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot make a certificate", e);
        }
    }
}
