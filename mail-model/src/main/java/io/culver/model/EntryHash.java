package io.culver.model;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.UUID;

/**
 * The first half of the SHA-256 of a log entry. Each entry contains the hash of the one before it,
 * so this identifies the whole log up to the entry.
 */
public record EntryHash(UUID value) {
    /** The predecessor that an account's first entry names. */
    public static EntryHash beginning(AccountId account) {
        ByteBuffer octets = ByteBuffer.allocate(16);
        octets.putLong(account.value().getMostSignificantBits());
        octets.putLong(account.value().getLeastSignificantBits());
        return of(octets.flip());
    }

    public static EntryHash of(Octets entry) {
        return of(ByteBuffer.wrap(entry.shared())); // a read-only buffer would be copied
    }

    private static EntryHash of(ByteBuffer octets) {
        MessageDigest sha256 = Sha256.create();
        sha256.update(octets);
        ByteBuffer hash = ByteBuffer.wrap(sha256.digest());
        return new EntryHash(new UUID(hash.getLong(), hash.getLong()));
    }

    /** Parses the output of {@link #toString}. */
    public static EntryHash parse(String text) {
        return new EntryHash(UUID.fromString(text));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
