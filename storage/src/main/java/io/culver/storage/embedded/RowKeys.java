package io.culver.storage.embedded;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Encodes row keys with fixed width and the most significant octet first, so that they sort
 * numerically.
 */
public final class RowKeys {
    private static final int UUID_BYTES = 16;

    private RowKeys() {}

    public static byte[] of(UUID owner, long number) {
        return start(owner, Long.BYTES).putLong(number).array();
    }

    public static byte[] of(UUID owner, int number) {
        return start(owner, Integer.BYTES).putInt(number).array();
    }

    public static byte[] of(UUID owner, UUID id) {
        return put(start(owner, UUID_BYTES), id).array();
    }

    /** The number in a key of an owner and a long. */
    public static long number(byte[] key) {
        return ByteBuffer.wrap(key).getLong(UUID_BYTES);
    }

    /** The second id in a key of two ids. */
    public static UUID id(byte[] key) {
        return uuid(ByteBuffer.wrap(key).position(UUID_BYTES));
    }

    public static ByteBuffer put(ByteBuffer buffer, UUID uuid) {
        return buffer.putLong(uuid.getMostSignificantBits())
                .putLong(uuid.getLeastSignificantBits());
    }

    public static UUID uuid(ByteBuffer buffer) {
        return new UUID(buffer.getLong(), buffer.getLong());
    }

    private static ByteBuffer start(UUID owner, int more) {
        return put(ByteBuffer.allocate(UUID_BYTES + more), owner);
    }
}
