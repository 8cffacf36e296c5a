package io.culver.node.frame.file;

import io.culver.model.BlobId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Sha256;
import io.culver.node.frame.api.StoredFile;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * What follows from the key of a file. The store has only its hash, so files of accounts with their
 * passwords cannot be read there.
 *
 * @param salt from the file's row. The file's key is in URLs, and so in logs; with a salt, the
 *     chunks are also lost with the data key that encrypts the row
 */
record FileCipher(StoredFile file, Optional<String> salt) {
    private static final int NONCE_OCTETS = 12;
    private static final int TAG_BITS = 128;

    FileCipher(StoredFile file) {
        this(file, Optional.empty());
    }

    /** The name of the file's row. */
    String name() {
        return HexFormat.of().formatHex(Sha256.create().digest(key()));
    }

    static BlobId blob(String name) {
        return new BlobId(
                new UUID(
                        HexFormat.fromHexDigitsToLong(name, 0, 16),
                        HexFormat.fromHexDigitsToLong(name, 16, 32)));
    }

    byte[] seal(int chunk, byte[] octets) {
        return apply(Cipher.ENCRYPT_MODE, chunk, octets);
    }

    /** Fails with {@code CORRUPTION} if the chunk was changed. */
    byte[] open(int chunk, byte[] octets) {
        return apply(Cipher.DECRYPT_MODE, chunk, octets);
    }

    /** Each chunk of a key is written once, so its number can be the nonce. */
    private byte[] apply(int mode, int chunk, byte[] octets) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            byte[] nonce = ByteBuffer.allocate(NONCE_OCTETS).putInt(chunk).array();
            cipher.init(
                    mode,
                    new SecretKeySpec(chunkKey(), "AES"),
                    new GCMParameterSpec(TAG_BITS, nonce));
            return cipher.doFinal(octets);
        } catch (GeneralSecurityException _) {
            throw new MailException(MailError.CORRUPTION, "the stored file is damaged");
        }
    }

    private byte[] chunkKey() {
        return salt.map(it -> Sha256.hmac(key()).doFinal(HexFormat.of().parseHex(it)))
                .orElseGet(this::key);
    }

    private byte[] key() {
        return HexFormat.of().parseHex(file.value());
    }
}
