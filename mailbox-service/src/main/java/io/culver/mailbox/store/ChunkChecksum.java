package io.culver.mailbox.store;

import io.culver.model.BlobId;
import io.culver.model.Octets;
import io.culver.proto.chunk.ChunkCodec;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The CRC-32C of a stored chunk, plain or encrypted. It covers blob id, chunk number, format and
 * octets, so damaged and mixed-up chunks are detected.
 */
public final class ChunkChecksum {
    private static final int AT = 1;

    private ChunkChecksum() {}

    /** Writes the checksum into an encoded chunk, and wraps that. */
    public static Octets add(BlobId blob, int chunk, byte[] stored) {
        ByteBuffer.wrap(stored).putInt(AT, of(blob, chunk, stored));
        return Octets.wrap(stored);
    }

    public static boolean isRight(BlobId blob, int chunk, byte[] stored) {
        return stored.length >= ChunkCodec.HEADER
                && ByteBuffer.wrap(stored).getInt(AT) == of(blob, chunk, stored);
    }

    private static int of(BlobId blob, int chunk, byte[] stored) {
        ByteBuffer place = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + 1);
        place.putLong(blob.value().getMostSignificantBits());
        place.putLong(blob.value().getLeastSignificantBits());
        place.putInt(chunk).put(stored[0]);
        var crc = new CRC32C();
        crc.update(place.flip());
        crc.update(stored, ChunkCodec.HEADER, stored.length - ChunkCodec.HEADER);
        return (int) crc.getValue();
    }
}
