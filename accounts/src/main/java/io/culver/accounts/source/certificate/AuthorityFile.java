package io.culver.accounts.source.certificate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/**
 * The content of a PEM file with the certificates of authorities, and the lists of certificates
 * that they have revoked. The operator vouches for all of it, so signatures of lists are not
 * checked.
 */
record AuthorityFile(FileTime modified, Set<TrustAnchor> authorities, List<X509CRL> revoked) {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN (CERTIFICATE|X509 CRL)-----[^-]*-----END \\1-----");

    /** Reads the file. Fails if it has no authority. */
    static AuthorityFile read(Path file) throws IOException, GeneralSecurityException {
        FileTime modified = Files.getLastModifiedTime(file); // first: later changes are noticed
        Set<TrustAnchor> authorities = new HashSet<>();
        List<X509CRL> revoked = new ArrayList<>();
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        Matcher blocks = BLOCK.matcher(Files.readString(file));
        while (blocks.find()) {
            var block =
                    new ByteArrayInputStream(blocks.group().getBytes(StandardCharsets.US_ASCII));
            if (blocks.group(1).equals("CERTIFICATE")) {
                var certificate = (X509Certificate) factory.generateCertificate(block);
                authorities.add(new TrustAnchor(certificate, null));
            } else {
                revoked.add((X509CRL) factory.generateCRL(block));
            }
        }
        if (authorities.isEmpty()) {
            throw new GeneralSecurityException(file + " has no certificate");
        }
        return new AuthorityFile(modified, authorities, revoked);
    }

    /** Whether a list of the certificate's issuer names it. RFC 5280 §6.3 */
    boolean isRevoked(Certificate certificate) {
        return revoked.stream().anyMatch(list -> list.isRevoked(certificate));
    }

    /** Whether an authority has lists, none of which is current. */
    boolean hasExpiredList(X500Principal issuer, Instant now) {
        List<X509CRL> lists =
                revoked.stream().filter(it -> it.getIssuerX500Principal().equals(issuer)).toList();
        return !lists.isEmpty()
                && lists.stream()
                        .allMatch(it ->
                                it.getNextUpdate() != null
                                        && it.getNextUpdate().toInstant().isBefore(now));
    }
}
