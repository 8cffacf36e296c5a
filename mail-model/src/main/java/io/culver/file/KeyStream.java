package io.culver.file;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256 in counter mode, with a random key and salt, for one {@link TemporaryFile}. It hides the
 * octets, and does not notice changes. Thread-safe. NIST SP 800-38A
 */
final class KeyStream {
    private static final int KEY_OCTETS = 32;
    private static final int BLOCK = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SecretKeySpec key;
    private final long salt = RANDOM.nextLong();
    private final Cipher cipher;

    KeyStream() {
        byte[] octets = new byte[KEY_OCTETS];
        RANDOM.nextBytes(octets);
        key = new SecretKeySpec(octets, "AES");
        try {
            cipher = Cipher.getInstance("AES/CTR/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-CTR", e);
        }
    }

    /** Encrypts or decrypts the remaining octets, whose first has this position in the file. */
    synchronized void apply(long position, ByteBuffer from, ByteBuffer to) {
        byte[] counter = ByteBuffer.allocate(BLOCK).putLong(salt).putLong(position / BLOCK).array();
        try {
            cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(counter));
            var _ = cipher.update(new byte[(int) (position % BLOCK)]);
            var _ = cipher.doFinal(from, to);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-CTR", e);
        }
    }
}
