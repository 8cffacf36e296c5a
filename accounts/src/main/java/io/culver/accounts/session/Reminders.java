package io.culver.accounts.session;

import io.culver.model.Octets;
import io.culver.model.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the HMAC of a verified password for the front end that has its session, as {@code key-id
 * wrapped-HMAC}. Every node can read such a reminder; a front end can neither read nor make one.
 * Thread-safe. RFC 3394
 */
public final class Reminders {
    private static final int UUID_OCTETS = 16;
    private static final int WRAPPED_OCTETS = 40;
    private static final byte[] PURPOSE = "reminder".getBytes(StandardCharsets.US_ASCII);

    private final GrantKeys keys;

    Reminders(GrantKeys keys) {
        this.keys = keys;
    }

    /** Encrypts an HMAC of 32 octets. The reminder can be read for at least a day. */
    public Octets seal(Octets credential) {
        GrantKeys.Pair key = keys.current();
        try {
            return Octets.wrap(
                    ByteBuffer.allocate(UUID_OCTETS + WRAPPED_OCTETS)
                            .putLong(key.id().getMostSignificantBits())
                            .putLong(key.id().getLeastSignificantBits())
                            .put(cipher(Cipher.ENCRYPT_MODE, key).doFinal(credential.toArray()))
                            .array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("an HMAC cannot be wrapped", e);
        }
    }

    /**
     * The HMAC in a reminder; empty if it is damaged, or its key is unknown or cannot be opened.
     */
    public Optional<Octets> open(Octets reminder) {
        if (reminder.size() != UUID_OCTETS + WRAPPED_OCTETS) {
            return Optional.empty();
        }
        ByteBuffer parts = reminder.asReadOnlyBuffer();
        return keys.find(new UUID(parts.getLong(), parts.getLong()))
                .filter(key -> key.privateKey().isPresent())
                .flatMap(key -> unwrap(key, Octets.copyOf(parts)));
    }

    private static Optional<Octets> unwrap(GrantKeys.Pair key, Octets wrapped) {
        try {
            return Optional.of(
                    Octets.wrap(cipher(Cipher.DECRYPT_MODE, key).doFinal(wrapped.toArray())));
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    private static Cipher cipher(int mode, GrantKeys.Pair key) throws GeneralSecurityException {
        Mac derivation = Sha256.hmac(key.privateKey().orElseThrow().getEncoded());
        Cipher cipher = Cipher.getInstance("AES/KW/NoPadding");
        cipher.init(mode, new SecretKeySpec(derivation.doFinal(PURPOSE), "AES"));
        return cipher;
    }
}
