package io.culver.imap.host;

import io.culver.imap.netty.TlsFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** Creates certificates that sign themselves, whichever issuer they name. */
public final class ScratchCertificate {
    private static final int SERIAL_BITS = 120;

    private ScratchCertificate() {}

    /** Writes a certificate for localhost. */
    public static TlsFiles in(Path folder) throws IOException, GeneralSecurityException {
        var files =
                new TlsFiles(
                        folder.resolve("chain.pem"), folder.resolve("key.pem"), Optional.empty());
        write(files.chain(), files.key(), "localhost");
        return files;
    }

    /** Writes a certificate for these DNS names, valid for 90 days. */
    public static void write(Path chain, Path key, String... names)
            throws IOException, GeneralSecurityException {
        write(chain, key, Instant.now().plus(Duration.ofDays(90)), names);
    }

    /** Writes a certificate that is valid for the 90 days before {@code end}. */
    public static void write(Path chain, Path key, Instant end, String... names)
            throws IOException, GeneralSecurityException {
        write(chain, key, new Kind("secp256r1", "scratch", "scratch"), end, names);
    }

    /**
     * What distinguishes a certificate besides its names and its end.
     *
     * @param key {@code RSA}, or the name of a curve
     * @param subject the common name, as is the issuer
     */
    public record Kind(String key, String subject, String issuer) {}

    /** The same, of this kind. */
    public static void write(Path chain, Path key, Kind kind, Instant end, String... names)
            throws IOException, GeneralSecurityException {
        boolean isRsa = kind.key().equals("RSA");
        KeyPairGenerator generator = KeyPairGenerator.getInstance(isRsa ? "RSA" : "EC");
        generator.initialize(
                isRsa
                        ? new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4)
                        : new ECGenParameterSpec(kind.key()));
        KeyPair keys = generator.generateKeyPair();
        var algorithm =
                isRsa
                        ? new AlgorithmIdentifier(
                                PKCSObjectIdentifiers.sha256WithRSAEncryption, DERNull.INSTANCE)
                        : new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        TBSCertificate content = content(keys, kind, algorithm, end, names);
        Signature signature = Signature.getInstance(isRsa ? "SHA256withRSA" : "SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(content.getEncoded("DER"));
        ASN1Encodable[] parts = {content, algorithm, new DERBitString(signature.sign())};
        Files.writeString(key, pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        Files.writeString(chain, pem("CERTIFICATE", new DERSequence(parts).getEncoded("DER")));
    }

    private static TBSCertificate content(
            KeyPair keys, Kind kind, AlgorithmIdentifier algorithm, Instant end, String... names)
            throws IOException {
        GeneralName[] all =
                Stream.of(names)
                        .map(name -> new GeneralName(GeneralName.dNSName, name))
                        .toArray(GeneralName[]::new);
        var extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(all));
        var content = new V3TBSCertificateGenerator();
        content.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, new SecureRandom())));
        content.setSignature(algorithm);
        content.setIssuer(new X500Name("CN=" + kind.issuer()));
        content.setSubject(new X500Name("CN=" + kind.subject()));
        content.setStartDate(new Time(Date.from(end.minus(Duration.ofDays(90)))));
        content.setEndDate(new Time(Date.from(end)));
        content.setSubjectPublicKeyInfo(
                SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded()));
        if (names.length > 0) {
            content.setExtensions(extensions.generate());
        }
        return content.generateTBSCertificate();
    }

    private static String pem(String what, byte[] octets) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(what, Base64.getMimeEncoder().encodeToString(octets), what);
    }
}
