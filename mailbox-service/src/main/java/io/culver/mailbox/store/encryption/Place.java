package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Where a value is stored. Its ciphertext can be decrypted only there.
 *
 * @param owner whose data key encrypts it
 * @param address within the kind
 */
public record Place(Kind kind, AccountId owner, Octets address) {
    /** What the value is. */
    public enum Kind {
        ENTRY(0),
        OUTLINE(1),
        OBJECT(2),
        META(3),
        SLIM_META(4),
        OVERVIEW(5),
        SORT_KEYS(6),
        CHUNK(7),
        PARCEL_ROW(8),
        MANIFEST(9),
        REGISTRY_ROW(10),
        CREDENTIAL(20),
        LOGINS(21);

        /** A stored format. */
        private final byte number;

        Kind(int number) {
            this.number = (byte) number;
        }
    }

    /** Of a meta in one of its forms, or of sort keys. */
    public static Place of(Kind kind, AccountId account, EmailId email) {
        UUID id = account.value();
        long high = id.getMostSignificantBits();
        long low = id.getLeastSignificantBits();
        return kind == Kind.SLIM_META
                ? of(kind, account, high, low, email.value(), 0)
                : of(kind, account, high, low, email.value());
    }

    public static Place ofChunk(AccountId account, BlobId blob, int chunk) {
        ByteBuffer address =
                ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
                        .putLong(blob.value().getMostSignificantBits())
                        .putLong(blob.value().getLeastSignificantBits())
                        .putInt(chunk);
        return new Place(Kind.CHUNK, account, Octets.wrap(address.array()));
    }

    static Place ofRow(AccountId owner, Registry.Row row) {
        byte[] address = (row.section() + "\0" + row.name()).getBytes(StandardCharsets.UTF_8);
        return new Place(Kind.REGISTRY_ROW, owner, Octets.wrap(address));
    }

    Place ownedBy(AccountId other) {
        return new Place(kind, other, address);
    }

    static Place of(Kind kind, AccountId owner, long... address) {
        ByteBuffer octets = ByteBuffer.allocate(address.length * Long.BYTES);
        octets.asLongBuffer().put(address);
        return new Place(kind, owner, Octets.wrap(octets.array()));
    }

    /**
     * What the checksum covers: the same as in a plain value, so that an earlier version reports a
     * newer format, and no damage.
     */
    byte[] checked() {
        return kind == Kind.ENTRY ? new byte[0] : address.shared();
    }

    /** What the cipher's tag covers. */
    byte[] authenticated(byte format) {
        return ByteBuffer.allocate(2 + 2 * Long.BYTES + address.size())
                .put(format)
                .put(kind.number)
                .putLong(owner.value().getMostSignificantBits())
                .putLong(owner.value().getLeastSignificantBits())
                .put(address.shared())
                .array();
    }
}
