package io.culver.storage.codec;

import io.culver.model.Octets;
import io.culver.model.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A key for AES-256-GCM. What it seals is a random nonce, the encrypted octets and a tag. NIST SP
 * 800-38D
 */
public final class SealingKey {
    public static final int OCTETS = 32;

    private static final int NONCE_OCTETS = 12;
    private static final int TAG_OCTETS = 16;
    private static final byte[] NONCES = "nonces".getBytes(StandardCharsets.US_ASCII);

    /** By how much sealing makes a value larger. */
    public static final int OVERHEAD = NONCE_OCTETS + TAG_OCTETS;

    /** Making a cipher costs as much as decrypting a small value, and a list has thousands. */
    private static final Queue<Cipher> OPENERS = new ArrayBlockingQueue<>(16);

    private final SecretKeySpec key;

    /**
     * Takes a key.
     *
     * @throws IllegalArgumentException unless it has {@link #OCTETS} octets
     */
    public SealingKey(byte[] octets) {
        if (octets.length != OCTETS) {
            throw new IllegalArgumentException("a key has " + OCTETS + " octets");
        }
        key = new SecretKeySpec(octets, "AES");
    }

    /**
     * Why the key with this fingerprint must not be taken into use, if so. A store that has it
     * already is still served.
     *
     * @param setting names the file whose first key it is
     */
    public static Optional<String> refusalOf(String setting, String fingerprint) {
        return fingerprint.equals(new SealingKey(new byte[OCTETS]).fingerprint())
                ? Optional.of(
                        "the first key of %s has only zero octets, and protects nothing: put a line of 'openssl rand -base64 32' first"
                                .formatted(setting))
                : Optional.empty();
    }

    /** Names the key, and tells nothing about it. */
    public String fingerprint() {
        byte[] hash =
                Sha256.hmac(key.getEncoded())
                        .doFinal("fingerprint".getBytes(StandardCharsets.US_ASCII));
        return HexFormat.of().formatHex(hash, 0, Long.BYTES);
    }

    /** A key that only those know who have both this key and the seed. RFC 2104 */
    public SealingKey derive(byte[] seed) {
        return new SealingKey(export(seed).shared());
    }

    /** The octets of a {@linkplain #derive derived} key, for another process. */
    public Octets export(byte[] seed) {
        return Octets.wrap(Sha256.hmac(key.getEncoded()).doFinal(seed));
    }

    /**
     * Encrypts the remaining octets of a buffer.
     *
     * @param place where the result is stored; it can be opened only there
     * @param random must be cryptographically secure
     */
    public Octets seal(ByteBuffer value, byte[] place, RandomGenerator random) {
        byte[] nonce = new byte[NONCE_OCTETS];
        random.nextBytes(nonce);
        return seal(value, place, nonce);
    }

    /**
     * As {@link #seal}, but equal values in one place have equal results: the nonce is a keyed hash
     * of both.
     */
    public Octets sealRepeatably(ByteBuffer value, byte[] place) {
        Mac hash = Sha256.hmac(derive(NONCES).key.getEncoded());
        hash.update(ByteBuffer.allocate(Integer.BYTES).putInt(place.length).array());
        hash.update(place);
        hash.update(value.duplicate());
        return seal(value, place, Arrays.copyOf(hash.doFinal(), NONCE_OCTETS));
    }

    private Octets seal(ByteBuffer value, byte[] place, byte[] nonce) {
        ByteBuffer sealed = ByteBuffer.allocate(value.remaining() + OVERHEAD).put(nonce);
        try {
            prepare(newCipher(), Cipher.ENCRYPT_MODE, nonce, place).doFinal(value, sealed);
            return Octets.wrap(sealed.array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-GCM", e);
        }
    }

    /** Decrypts a range. Empty unless this key has sealed exactly these octets for this place. */
    public Optional<Octets> open(Octets stored, int offset, int length, byte[] place) {
        if (length < OVERHEAD || length > stored.size() - offset) {
            return Optional.empty();
        }
        byte[] octets = stored.shared();
        byte[] nonce = Arrays.copyOfRange(octets, offset, offset + NONCE_OCTETS);
        try {
            Cipher used = OPENERS.poll();
            Cipher cipher =
                    prepare(used == null ? newCipher() : used, Cipher.DECRYPT_MODE, nonce, place);
            byte[] plain = cipher.doFinal(octets, offset + NONCE_OCTETS, length - NONCE_OCTETS);
            var _ = OPENERS.offer(cipher);
            return Optional.of(Octets.wrap(plain));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-GCM", e);
        }
    }

    private static Cipher newCipher() throws GeneralSecurityException {
        return Cipher.getInstance("AES/GCM/NoPadding");
    }

    private Cipher prepare(Cipher cipher, int mode, byte[] nonce, byte[] place)
            throws GeneralSecurityException {
        cipher.init(mode, key, new GCMParameterSpec(Byte.SIZE * TAG_OCTETS, nonce));
        cipher.updateAAD(place);
        return cipher;
    }
}
