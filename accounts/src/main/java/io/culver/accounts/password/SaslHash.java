package io.culver.accounts.password;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.MD5Digest;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;

/** What Dovecot stores for the mechanisms SCRAM and CRAM-MD5. Here it verifies plain passwords. */
final class SaslHash {
    /** {@code rounds,salt,stored key,server key} */
    private static final Pattern SCRAM = Pattern.compile("(\\d{1,7}),([^,]+),([^,]+),[^,]+");

    private static final int MD5_BLOCK = 64;
    private static final int MD5_STATE = 16;

    private SaslHash() {}

    /** RFC 5802 §3 */
    static PasswordVerifier scram(String hash, Supplier<Digest> digests) {
        Matcher parts = SCRAM.matcher(hash);
        if (!parts.matches()) {
            throw new IllegalArgumentException("broken salt or hash");
        }
        byte[] salt = Base64.getDecoder().decode(parts.group(2));
        byte[] storedKey = Base64.getDecoder().decode(parts.group(3));
        int rounds = Pbkdf2Hash.rounds(parts.group(1));
        if (storedKey.length != digests.get().getDigestSize()) {
            throw new IllegalArgumentException("wrong length");
        }
        return password -> {
            byte[] key =
                    Pbkdf2Hash.derive(
                            digests.get(), password.reveal(), salt, rounds, storedKey.length);
            byte[] label = "Client Key".getBytes(StandardCharsets.US_ASCII);
            var hmac = new HMac(digests.get());
            hmac.init(new KeyParameter(key));
            hmac.update(label, 0, label.length);
            hmac.doFinal(key, 0);
            return MessageDigest.isEqual(storedKey, DigestHash.digest(digests.get(), key));
        };
    }

    /** The states of MD5 after the outer and the inner key of an HMAC. RFC 2195 §2, RFC 2104 §4 */
    static PasswordVerifier cramMd5(byte[] stored) {
        if (stored.length != 2 * MD5_STATE) {
            throw new IllegalArgumentException("wrong length");
        }
        return password -> {
            byte[] key =
                    password.length() > MD5_BLOCK
                            ? DigestUtils.md5(password.reveal())
                            : password.reveal();
            ByteBuffer states = ByteBuffer.allocate(stored.length).order(ByteOrder.LITTLE_ENDIAN);
            putState(states, key, 0x5C);
            putState(states, key, 0x36);
            return MessageDigest.isEqual(stored, states.array());
        };
    }

    private static void putState(ByteBuffer states, byte[] key, int pad) {
        var md5 = new MD5Digest();
        for (byte octet : Arrays.copyOf(key, MD5_BLOCK)) {
            md5.update((byte) (octet ^ pad));
        }
        // In Bouncy Castle's encoding, the four words follow 16 octets of counters.
        ByteBuffer words = ByteBuffer.wrap(md5.getEncodedState(), 16, MD5_STATE);
        while (words.hasRemaining()) {
            states.putInt(words.getInt());
        }
    }
}
