package io.culver.imap.netty;

import io.culver.model.Octets;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.spec.PSSParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The TLS session with a client.
 *
 * @param certificate the server's
 */
record TlsSession(SSLSession session, X509Certificate certificate) {

    /**
     * The certificate that was chosen for a channel: OpenSSL does not know that of a resumed
     * session.
     */
    static final AttributeKey<X509Certificate> CERTIFICATE = AttributeKey.valueOf("certificate");

    private static final Pattern HASH = Pattern.compile("(MD5|SHA\\d+)with.*");
    private static final int EXPORTED = 32;

    /** The data that binds a login to this session; empty if there is none of this type. */
    Optional<Octets> channelBinding(String type) {
        try {
            return switch (type) {
                case "tls-server-end-point" -> endPoint();
                case "tls-exporter" -> exported();
                default -> Optional.empty();
            };
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the server's own certificate cannot be read", e);
        }
    }

    /**
     * The hash of the certificate, by the function of its signature, or SHA-256 if that is weaker.
     * Undefined for Ed25519, which has no such function. RFC 5929 §4.1
     */
    private Optional<Octets> endPoint() throws GeneralSecurityException {
        String hash;
        Matcher signature = HASH.matcher(certificate.getSigAlgName());
        if (signature.matches()) {
            hash = signature.group(1).replaceFirst("^SHA", "SHA-");
        } else if (certificate.getSigAlgName().equals("RSASSA-PSS")) {
            hash = pssHash();
        } else {
            return Optional.empty();
        }
        boolean isWeak = hash.equals("MD5") || hash.equals("SHA-1");
        MessageDigest digest = MessageDigest.getInstance(isWeak ? "SHA-256" : hash);
        return Optional.of(Octets.wrap(digest.digest(certificate.getEncoded())));
    }

    /** The certificates that the client sent. */
    List<Octets> clientCertificates() {
        try {
            List<Octets> chain = new ArrayList<>();
            for (Certificate each : session.getPeerCertificates()) {
                chain.add(Octets.wrap(each.getEncoded()));
            }
            return List.copyOf(chain);
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a decoded certificate cannot be encoded", e);
        }
    }

    private String pssHash() throws GeneralSecurityException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("RSASSA-PSS");
        try {
            parameters.init(certificate.getSigAlgParams());
        } catch (IOException malformed) {
            throw new GeneralSecurityException(malformed);
        }
        return parameters.getParameterSpec(PSSParameterSpec.class).getDigestAlgorithm();
    }

    /** Java's TLS can export such data; OpenSSL's interface for Java cannot. RFC 9266 §2 */
    private Optional<Octets> exported() {
        if (!(session instanceof ExtendedSSLSession exporter)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Octets.wrap(
                            exporter.exportKeyingMaterialData(
                                    "EXPORTER-Channel-Binding", new byte[0], EXPORTED)));
        } catch (SSLException | UnsupportedOperationException unsupported) {
            return Optional.empty();
        }
    }
}
