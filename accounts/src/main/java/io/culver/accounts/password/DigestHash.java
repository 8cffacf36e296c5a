package io.culver.accounts.password;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Supplier;
import org.bouncycastle.crypto.Digest;

/**
 * Hashes of LDAP directories: the digest of the password, with or without a salt appended to it.
 */
final class DigestHash {
    private DigestHash() {}

    /** Reads a digest without salt. */
    static PasswordVerifier plain(Supplier<Digest> digests, byte[] stored) {
        if (stored.length != digests.get().getDigestSize()) {
            throw new IllegalArgumentException("wrong length");
        }
        return password -> MessageDigest.isEqual(stored, digest(digests.get(), password.reveal()));
    }

    /** Reads a digest that is followed by its salt. */
    static PasswordVerifier salted(Supplier<Digest> digests, byte[] stored) {
        int length = digests.get().getDigestSize();
        if (stored.length <= length) {
            throw new IllegalArgumentException("no salt");
        }
        byte[] expected = Arrays.copyOf(stored, length);
        byte[] salt = Arrays.copyOfRange(stored, length, stored.length);
        return password ->
                MessageDigest.isEqual(expected, digest(digests.get(), password.reveal(), salt));
    }

    static byte[] digest(Digest digest, byte[]... parts) {
        for (byte[] part : parts) {
            digest.update(part, 0, part.length);
        }
        byte[] result = new byte[digest.getDigestSize()];
        digest.doFinal(result, 0);
        return result;
    }
}
