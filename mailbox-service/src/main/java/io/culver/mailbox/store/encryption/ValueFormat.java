package io.culver.mailbox.store.encryption;

import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/**
 * An encrypted value: one octet for the format, a CRC-32C, and the output of a {@link SealingKey}.
 * No plain value has such a format and checksum, so both can be mixed.
 */
final class ValueFormat {
    private static final byte UNCOMPRESSED = (byte) 0xC0;

    /** By {@link Compression}. Another dictionary needs another format. */
    private static final byte COMPRESSED = (byte) 0xC1;

    private static final int CRC_AT = 1;
    private static final int HEADER = 5;

    /** Larger chunks were compressed by their writer, as far as that helps. */
    private static final int COMPRESSED_CHUNK_OCTETS = 64 * 1024;

    private ValueFormat() {}

    /** A quick test that is false for all plain values of mail. */
    static boolean mayBeEncrypted(byte[] stored) {
        return stored.length > HEADER && (stored[0] == UNCOMPRESSED || stored[0] == COMPRESSED);
    }

    /** False for a plain value, and for one that is damaged or in the wrong place. */
    static boolean isEncrypted(Place place, byte[] stored) {
        return mayBeEncrypted(stored)
                && ByteBuffer.wrap(stored).getInt(CRC_AT) == crc(place, stored);
    }

    /** The value with a wrong checksum. With the right one, readers would report a newer format. */
    static byte[] asDamaged(byte[] stored) {
        byte[] damaged = stored.clone();
        damaged[CRC_AT] = (byte) ~damaged[CRC_AT];
        return damaged;
    }

    /** Compresses first, as the store cannot compress ciphertext. */
    static byte[] encrypt(SealingKey key, Place place, byte[] plain, RandomGenerator random) {
        Optional<ByteBuffer> compressed =
                isWorthCompressing(place, plain) ? Compression.compress(plain) : Optional.empty();
        byte format = compressed.isPresent() ? COMPRESSED : UNCOMPRESSED;
        ByteBuffer value = compressed.orElseGet(() -> ByteBuffer.wrap(plain));

        Octets sealed =
                isRepeatable(place.kind())
                        ? key.sealRepeatably(value, place.authenticated(format))
                        : key.seal(value, place.authenticated(format), random);
        ByteBuffer stored =
                ByteBuffer.allocate(HEADER + sealed.size())
                        .put(0, format)
                        .put(HEADER, sealed.shared());
        return stored.putInt(CRC_AT, crc(place, stored.array())).array();
    }

    /**
     * An object can have several rows, and may be written twice: the rows of both writes must fit
     * together. The others are replaced by compare-and-set, which would need one more read.
     */
    private static boolean isRepeatable(Place.Kind kind) {
        return kind == Place.Kind.OBJECT
                || kind == Place.Kind.REGISTRY_ROW
                || kind == Place.Kind.CREDENTIAL;
    }

    /** A chunk that is not compressed begins with 0. */
    private static boolean isWorthCompressing(Place place, byte[] plain) {
        return place.kind() != Place.Kind.CHUNK
                || (plain[0] == 0 && plain.length <= COMPRESSED_CHUNK_OCTETS);
    }

    /** Absent unless this key has encrypted the value for this place. */
    static Optional<byte[]> decrypt(SealingKey key, Place place, byte[] stored) {
        return key.open(
                        Octets.wrap(stored),
                        HEADER,
                        stored.length - HEADER,
                        place.authenticated(stored[0]))
                .map(it ->
                        stored[0] == COMPRESSED
                                ? Compression.decompress(it.shared())
                                : it.shared());
    }

    private static int crc(Place place, byte[] stored) {
        var crc = new CRC32C();
        crc.update(place.checked());
        crc.update(stored[0]);
        crc.update(stored, HEADER, stored.length - HEADER);
        return (int) crc.getValue();
    }
}
