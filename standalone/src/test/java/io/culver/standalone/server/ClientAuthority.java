package io.culver.standalone.server;

import io.culver.model.Octets;
import java.io.IOException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;

/** Signs certificates of users. */
public record ClientAuthority(X500Name name, KeyPair keys, Instant now) {
    public ClientAuthority(String name, Instant now) {
        this(new X500Name(name), Issuer.newKeys(), now);
    }

    Issuer issuer() {
        return new Issuer(name, keys.getPrivate());
    }

    Instant end() {
        return now.plus(Duration.ofDays(1));
    }

    X509CertificateHolder own() throws IOException {
        return issuer().certify(
                        name,
                        keys.getPublic(),
                        now,
                        end(),
                        List.of(
                                new Extension(
                                        Extension.basicConstraints,
                                        true,
                                        new BasicConstraints(true).getEncoded())));
    }

    X509CertificateHolder certify(String address, KeyPair owned) throws IOException {
        var names = new GeneralNames(new GeneralName(GeneralName.rfc822Name, address));
        return issuer().certify(
                        new X500Name("CN=user"),
                        owned.getPublic(),
                        now,
                        end(),
                        List.of(
                                new Extension(
                                        Extension.subjectAlternativeName,
                                        false,
                                        names.getEncoded())));
    }

    /** The content of the file {@code culver.login.client-authority}. */
    public String pem() throws IOException {
        return Issuer.pem(own());
    }

    /** A certificate with a new key, in DER. */
    public Octets certify(String address) throws IOException {
        return Octets.wrap(certify(address, Issuer.newKeys()).getEncoded());
    }
}
