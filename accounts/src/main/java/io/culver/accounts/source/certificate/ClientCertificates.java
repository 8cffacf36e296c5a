package io.culver.accounts.source.certificate;

import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.LoginMethod;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Users whose client certificates one of the operator's authorities has signed. RFC 5280 §6 */
public final class ClientCertificates implements LoginMethod {
    /** The type of an e-mail address in a certificate. RFC 5280 §4.2.1.6 */
    private static final Integer ADDRESS = 1;

    private static final String CLIENTS = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USE = "2.5.29.37.0";

    private final Path file;
    private final String attribute;
    private final Clock clock;
    private volatile AuthorityFile content;

    /**
     * Reads the authorities. The file is read again after it has changed.
     *
     * @param attribute the one of the certificate's subject that has the login name, such as {@code
     *     UID}; if empty, the certificate's e-mail address is the login name
     */
    public ClientCertificates(Path file, String attribute, Clock clock)
            throws IOException, GeneralSecurityException {
        this.file = file;
        this.attribute = attribute;
        this.clock = clock;
        this.content = AuthorityFile.read(file);
    }

    @Override
    public ExternalUser verify(Credential credential) {
        List<X509Certificate> certificates = decode(credential.parts());
        X509Certificate own = certificates.getFirst();
        check(own, certificates);
        LoginName login =
                name(own).orElseThrow(() -> refusal("The certificate does not name a user"));
        return new ExternalUser(login, false);
    }

    private static List<X509Certificate> decode(List<Secret> chain) {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Secret octets : chain) {
                var in = new ByteArrayInputStream(octets.reveal());
                certificates.add((X509Certificate) factory.generateCertificate(in));
            }
        } catch (CertificateException malformed) {
            throw refusal("Malformed certificate");
        }
        if (certificates.isEmpty()) {
            throw refusal("No certificate");
        }
        return certificates;
    }

    private void check(X509Certificate own, List<X509Certificate> chain) {
        AuthorityFile authority = content();
        try {
            List<String> uses = own.getExtendedKeyUsage();
            if (uses != null && !uses.contains(CLIENTS) && !uses.contains(ANY_USE)) {
                throw refusal("The certificate is not for clients");
            }
            var target = new X509CertSelector();
            target.setCertificate(own);
            var parameters = new PKIXBuilderParameters(authority.authorities(), target);
            parameters.setDate(Date.from(clock.instant()));
            parameters.addCertStore(store(chain));
            parameters.setRevocationEnabled(false); // it would need a list of each authority
            var path =
                    (PKIXCertPathBuilderResult)
                            CertPathBuilder.getInstance("PKIX").build(parameters);
            if (path.getCertPath().getCertificates().stream().anyMatch(authority::isRevoked)
                    || authority.isRevoked(path.getTrustAnchor().getTrustedCert())) {
                throw refusal("Certificate refused: it is revoked, or its authority is");
            }
            if (authority.hasExpiredList(own.getIssuerX500Principal(), clock.instant())) {
                throw refusal(
                        "Certificate refused: the revocation list of its authority has expired");
            }
        } catch (GeneralSecurityException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw refusal("Certificate refused: " + cause.getMessage());
        }
    }

    private static CertStore store(Collection<?> content) throws GeneralSecurityException {
        return CertStore.getInstance("Collection", new CollectionCertStoreParameters(content));
    }

    private AuthorityFile content() {
        try {
            if (!Files.getLastModifiedTime(file).equals(content.modified())) {
                content = AuthorityFile.read(file);
            }
            return content;
        } catch (IOException | GeneralSecurityException e) {
            throw new MailException(
                    MailError.UNAVAILABLE, "The authority of clients cannot be read: " + e);
        }
    }

    private Optional<LoginName> name(X509Certificate certificate) {
        try {
            Optional<String> name =
                    attribute.isEmpty() ? address(certificate) : subject(certificate);
            return name.map(LoginName::new);
        } catch (CertificateException | InvalidNameException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> address(X509Certificate certificate)
            throws CertificateException {
        return Optional.ofNullable(certificate.getSubjectAlternativeNames()).stream()
                .flatMap(Collection::stream)
                .filter(name -> ADDRESS.equals(name.getFirst()))
                .map(name -> String.valueOf(name.get(1)))
                .findFirst();
    }

    private Optional<String> subject(X509Certificate certificate) throws InvalidNameException {
        return new LdapName(certificate.getSubjectX500Principal().getName())
                .getRdns().stream()
                        .filter(rdn -> rdn.getType().equalsIgnoreCase(attribute))
                        .map(Rdn::getValue)
                        .map(String::valueOf)
                        .findFirst();
    }

    private static MailException refusal(String reason) {
        return new MailException(MailError.AUTHENTICATION_FAILED, reason);
    }
}
