package io.culver.accounts.credential;

import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The operator's keys for credentials. They encrypt with AES-256-GCM. NIST SP 800-38D */
public final class SealingKeys {
    /** First octet of what is sealed. No other stored value begins with it. */
    private static final byte SEALED = (byte) 0xE0;

    private static final int KEY_OCTETS = 32;
    private static final int NONCE_OCTETS = 12;
    private static final int TAG_BITS = 128;

    private final List<SecretKeySpec> keys;
    private final RandomGenerator random;

    private SealingKeys(List<SecretKeySpec> keys, RandomGenerator random) {
        this.keys = keys;
        this.random = random;
    }

    /**
     * Reads keys, each as 32 octets in base64 in a line of its own. The first one seals; all can
     * open. Without keys, nothing is sealed.
     *
     * @param random must be cryptographically secure
     * @throws IllegalArgumentException if a line is not a key
     */
    public static SealingKeys parse(List<String> lines, RandomGenerator random) {
        return new SealingKeys(
                lines.stream()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .map(SealingKeys::key)
                        .toList(),
                random);
    }

    /** No keys: credentials are stored as they are. */
    public static SealingKeys none() {
        return parse(List.of(), new SecureRandom());
    }

    private static SecretKeySpec key(String line) {
        byte[] octets = Base64.getDecoder().decode(line);
        if (octets.length != KEY_OCTETS) {
            throw new IllegalArgumentException("a key has " + KEY_OCTETS + " octets");
        }
        return new SecretKeySpec(octets, "AES");
    }

    /**
     * Seals a value; returns it unchanged if there are no keys.
     *
     * @param place where the value is stored; once sealed, it can be opened only there
     */
    Octets seal(Octets value, byte[] place) {
        if (keys.isEmpty()) {
            return value;
        }
        byte[] nonce = new byte[NONCE_OCTETS];
        random.nextBytes(nonce);
        try {
            byte[] sealed =
                    cipher(Cipher.ENCRYPT_MODE, keys.getFirst(), nonce, place)
                            .doFinal(value.toArray());
            return Octets.wrap(
                    ByteBuffer.allocate(1 + NONCE_OCTETS + sealed.length)
                            .put(SEALED)
                            .put(nonce)
                            .put(sealed)
                            .array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-GCM", e);
        }
    }

    /** Opens a value, which need not be sealed. Empty if no key opens it. */
    Optional<Octets> open(Octets stored, byte[] place) {
        ByteBuffer octets = stored.asReadOnlyBuffer();
        if (!octets.hasRemaining() || octets.get() != SEALED) {
            return Optional.of(stored);
        }
        byte[] nonce = new byte[NONCE_OCTETS];
        octets.get(nonce);
        byte[] sealed = new byte[octets.remaining()];
        octets.get(sealed);
        return keys.stream().flatMap(key -> open(key, nonce, sealed, place).stream()).findFirst();
    }

    private static Optional<Octets> open(
            SecretKeySpec key, byte[] nonce, byte[] sealed, byte[] place) {
        try {
            return Optional.of(
                    Octets.wrap(cipher(Cipher.DECRYPT_MODE, key, nonce, place).doFinal(sealed)));
        } catch (AEADBadTagException otherKey) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-GCM", e);
        }
    }

    private static Cipher cipher(int mode, SecretKeySpec key, byte[] nonce, byte[] place)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(place);
        return cipher;
    }
}
