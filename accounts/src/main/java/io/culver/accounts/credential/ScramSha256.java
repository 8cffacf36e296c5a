package io.culver.accounts.credential;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.accounts.access.ExtraCredential.ScramKeys;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import java.security.MessageDigest;
import java.text.Normalizer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.params.KeyParameter;

/** The server's side of SCRAM-SHA-256. RFC 5802 §3, RFC 7677 §3 */
public final class ScramSha256 {
    private static final int OCTETS = 32;

    private ScramSha256() {}

    /**
     * Derives the keys of a password.
     *
     * @param password in its normal form by RFC 8265 §4.2
     * @param passwordHash see {@link ScramKeys}
     */
    public static ScramKeys keys(
            Secret password, Octets salt, int iterations, Octets passwordHash) {
        var generator = new PKCS5S2ParametersGenerator(new SHA256Digest());
        generator.init(asScram(password), salt.toArray(), iterations);
        byte[] salted =
                ((KeyParameter) generator.generateDerivedMacParameters(Byte.SIZE * OCTETS))
                        .getKey();
        return new ScramKeys(
                salt,
                iterations,
                hash(hmac(salted, "Client Key")),
                hmac(salted, "Server Key"),
                passwordHash);
    }

    /**
     * SCRAM uses SASLprep. Beyond the normal form of RFC 8265, it changes usual passwords only by
     * compatibility composition. RFC 4013 §2.2
     */
    private static byte[] asScram(Secret password) {
        String text = new String(password.reveal(), UTF_8);
        return Normalizer.normalize(text, Normalizer.Form.NFKC).getBytes(UTF_8);
    }

    /** Whether the client that signed this message knows the password of these keys. */
    public static boolean isValid(Octets proof, String message, ScramKeys keys) {
        byte[] clientKey = hmac(keys.storedKey().toArray(), message).toArray();
        byte[] given = proof.toArray();
        if (given.length != clientKey.length) {
            return false;
        }
        for (int i = 0; i < clientKey.length; i++) {
            clientKey[i] ^= given[i];
        }
        return MessageDigest.isEqual(
                hash(Octets.wrap(clientKey)).toArray(), keys.storedKey().toArray());
    }

    /** The proof for the client that the server knows the keys. */
    public static Octets serverProof(String message, ScramKeys keys) {
        return hmac(keys.serverKey().toArray(), message);
    }

    public static Octets hmac(byte[] key, String text) {
        return Octets.wrap(Sha256.hmac(key).doFinal(text.getBytes(UTF_8)));
    }

    public static Octets hash(Octets octets) {
        return Octets.wrap(Sha256.create().digest(octets.toArray()));
    }
}
