package io.culver.node.feature.jmap.push;

import io.culver.model.email.PushSubscription;
import io.culver.model.email.SetError;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts a push for one device. RFC 8291 §3.4, RFC 8188 §2 */
final class PushCipher {
    static final int SALT_OCTETS = 16;
    private static final int POINT_OCTETS = 65;
    private static final int RECORD_OCTETS = 4096;

    /** What precedes a point of P-256 in a SubjectPublicKeyInfo. RFC 5480 §2 */
    private static final byte[] KEY_PREFIX =
            HexFormat.of().parseHex("3059301306072a8648ce3d020106082a8648ce3d030107034200");

    private PushCipher() {}

    static KeyPair newKeys() {
        try {
            KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
            keys.initialize(new ECGenParameterSpec("secp256r1"));
            return keys.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has P-256", e);
        }
    }

    static byte[] point(PublicKey key) {
        return Arrays.copyOfRange(
                key.getEncoded(), KEY_PREFIX.length, KEY_PREFIX.length + POINT_OCTETS);
    }

    static PublicKey key(byte[] point) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC")
                .generatePublic(new X509EncodedKeySpec(joined(KEY_PREFIX, point)));
    }

    /**
     * Fails with a {@link SetError} if the device's keys are wrong, such as a point that is not on
     * the curve.
     */
    static byte[] encrypt(
            byte[] message, PushSubscription.Target target, KeyPair own, byte[] salt) {
        try {
            byte[] device = Base64.getUrlDecoder().decode(target.p256dh());
            byte[] auth = Base64.getUrlDecoder().decode(target.auth());
            if (device.length != POINT_OCTETS || auth.length != SALT_OCTETS) {
                throw wrongKeys();
            }
            KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
            agreement.init(own.getPrivate());
            agreement.doPhase(key(device), true);
            byte[] server = point(own.getPublic());
            byte[] secret =
                    derive(
                            auth,
                            agreement.generateSecret(),
                            joined(label("WebPush: info"), device, server),
                            32);
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(
                            derive(salt, secret, label("Content-Encoding: aes128gcm"), 16), "AES"),
                    new GCMParameterSpec(
                            128, derive(salt, secret, label("Content-Encoding: nonce"), 12)));
            byte[] lastRecord = {2};
            return joined(
                    salt,
                    ByteBuffer.allocate(5).putInt(RECORD_OCTETS).put((byte) POINT_OCTETS).array(),
                    server,
                    cipher.doFinal(joined(message, lastRecord)));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw wrongKeys();
        }
    }

    private static SetError wrongKeys() {
        return SetError.invalid(
                "keys", "p256dh must be a point of P-256, and auth 16 octets, both in base64url");
    }

    private static byte[] derive(byte[] salt, byte[] secret, byte[] info, int length)
            throws GeneralSecurityException {
        return KDF.getInstance("HKDF-SHA256")
                .deriveData(
                        HKDFParameterSpec.ofExtract()
                                .addSalt(salt)
                                .addIKM(secret)
                                .thenExpand(info, length));
    }

    private static byte[] label(String text) {
        return (text + "\0").getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] joined(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
