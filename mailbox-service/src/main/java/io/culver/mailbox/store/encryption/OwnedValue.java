package io.culver.mailbox.store.encryption;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * An encrypted value whose place does not determine its key: one octet for the format, the id of
 * the key's owner, and a value in the {@link ValueFormat}. Release 0.7 cannot read it.
 *
 * @param place with the owner that the value names
 */
record OwnedValue(Place place, Octets encrypted) {
    private static final byte FORMAT = (byte) 0xC2;
    private static final int HEADER = 1 + 2 * Long.BYTES;

    static Octets encrypt(SealingKey key, Place place, Octets plain, RandomGenerator random) {
        byte[] encrypted = ValueFormat.encrypt(key, place, plain.shared(), random);
        UUID owner = place.owner().value();
        return Octets.wrap(
                ByteBuffer.allocate(HEADER + encrypted.length)
                        .put(FORMAT)
                        .putLong(owner.getMostSignificantBits())
                        .putLong(owner.getLeastSignificantBits())
                        .put(encrypted)
                        .array());
    }

    /** A quick test. */
    static boolean mayBe(Octets stored) {
        return stored.size() > HEADER && stored.shared()[0] == FORMAT;
    }

    /** Absent for a value of another format, and for one that is damaged or in the wrong place. */
    static Optional<OwnedValue> parse(Place place, Octets stored) {
        if (!mayBe(stored)) {
            return Optional.empty();
        }
        ByteBuffer header = stored.asReadOnlyBuffer().position(1);
        Place owned = place.ownedBy(new AccountId(new UUID(header.getLong(), header.getLong())));
        byte[] rest = Arrays.copyOfRange(stored.shared(), HEADER, stored.size());
        return ValueFormat.isEncrypted(owned, rest)
                ? Optional.of(new OwnedValue(owned, Octets.wrap(rest)))
                : Optional.empty();
    }

    Optional<Octets> decrypt(SealingKey key) {
        return ValueFormat.decrypt(key, place, encrypted.shared()).map(Octets::wrap);
    }

    /**
     * Absent if the account's key is gone for good: it was shredded, or the account was replaced
     * and has another one. Fails with {@code UNAVAILABLE} while the key is missing.
     */
    Optional<Octets> decrypt(DataKeys keys) {
        return keys.open(place.owner(), this::decrypt);
    }
}
