package io.culver.standalone.server.netty;

import io.culver.imap.netty.CertifiedKey;
import io.culver.proto.trust.ProcessName;
import io.culver.proto.trust.ProcessRole;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.X509TrustManager;

/**
 * The certificate of this process, and the authorities that it trusts.
 *
 * @param authorities accepts the certificates that these authorities have issued
 */
record ProcessCertificate(CertifiedKey pair, ProcessName name, X509TrustManager authorities) {
    /** How TLS 1.3 describes its key exchange to a {@link X509TrustManager}. */
    static final String ANY_KEY_EXCHANGE = "UNKNOWN";

    /**
     * Reads the files, and checks that other processes will accept the certificate.
     *
     * @throws IOException if the files cannot be used; its message says why, and names them
     */
    static ProcessCertificate read(ServiceFiles files, ProcessRole role, Instant now)
            throws IOException {
        X509TrustManager authorities = Authorities.read(files.authority());
        try {
            CertifiedKey pair = CertifiedKey.read(files.own());
            ProcessName name = ProcessTrust.name(pair.certificate());
            if (name.role() != role) {
                throw new CertificateException(
                        "it is for the role " + name.role() + ", and this process is a " + role);
            }
            checkTime(pair, now);
            X509Certificate[] chain = pair.chain().toArray(X509Certificate[]::new);
            checkIssuer(authorities, chain, files.authority());
            return new ProcessCertificate(pair, name, authorities);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("cannot use " + files.own() + ": " + e.getMessage(), e);
        }
    }

    private static void checkTime(CertifiedKey pair, Instant now) throws CertificateException {
        Instant start = pair.certificate().getNotBefore().toInstant();
        if (now.isBefore(start)) {
            throw new CertificateException("it is valid only from " + start);
        }
        if (now.isAfter(pair.end())) {
            throw new CertificateException("it ended at " + pair.end());
        }
    }

    private static void checkIssuer(
            X509TrustManager authorities, X509Certificate[] chain, Path authority)
            throws CertificateException {
        try {
            authorities.checkClientTrusted(chain, ANY_KEY_EXCHANGE);
            authorities.checkServerTrusted(chain, ANY_KEY_EXCHANGE);
        } catch (CertificateException e) {
            throw new CertificateException(
                    "with the authority in " + authority + ", others refuse it: " + e.getMessage(),
                    e);
        }
    }
}
