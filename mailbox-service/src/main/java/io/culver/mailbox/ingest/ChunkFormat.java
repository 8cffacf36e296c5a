package io.culver.mailbox.ingest;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.BlobId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The format of a stored chunk: one octet for the format, a CRC-32C, then the octets, compressed if
 * that makes them smaller. The checksum covers blob id, chunk number, format and octets, so damaged
 * and mixed-up chunks are detected.
 */
public final class ChunkFormat {
    private static final byte PLAIN = 0;
    private static final byte ZSTD = 1;

    private static final int CRC_AT = 1;
    private static final int HEADER = 5;

    /** zstd's default. Higher levels take several times as long to save a few per cent. */
    private static final int LEVEL = 3;

    private static final Decompression DECOMPRESSION = new Decompression();

    private ChunkFormat() {}

    /** Encodes the first {@code length} octets as chunk {@code chunk} of a blob. */
    public static Octets encode(BlobId blob, int chunk, byte[] plain, int length) {
        byte[] stored = new byte[HEADER + Math.toIntExact(Zstd.compressBound(length))];
        int room = stored.length - HEADER;
        int size =
                Math.toIntExact(
                        Zstd.compressByteArray(stored, HEADER, room, plain, 0, length, LEVEL));
        if (size < length) {
            return seal(blob, chunk, ZSTD, Arrays.copyOf(stored, HEADER + size));
        }
        return encodePlain(blob, chunk, plain, length);
    }

    /** The same without compression. */
    public static Octets encodePlain(BlobId blob, int chunk, byte[] plain, int length) {
        byte[] stored = new byte[HEADER + length];
        System.arraycopy(plain, 0, stored, HEADER, length);
        return seal(blob, chunk, PLAIN, stored);
    }

    /** Whether an intact chunk is not compressed. */
    public static boolean isPlain(Octets stored) {
        return stored.shared()[0] == PLAIN;
    }

    /**
     * The only chunk of a message, for a store that compresses it itself. A damaged one stays as it
     * is.
     */
    public static Octets asPlain(BlobId blob, Octets stored) {
        try {
            byte[] plain = decode(blob, 0, stored);
            return encodePlain(blob, 0, plain, plain.length);
        } catch (MailException _) {
            return stored;
        }
    }

    private static Octets seal(BlobId blob, int chunk, byte format, byte[] stored) {
        stored[0] = format;
        ByteBuffer.wrap(stored).putInt(CRC_AT, crc(blob, chunk, ByteBuffer.wrap(stored)));
        return Octets.wrap(stored);
    }

    private static int crc(BlobId blob, int chunk, ByteBuffer stored) {
        ByteBuffer place = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + 1);
        place.putLong(blob.value().getMostSignificantBits());
        place.putLong(blob.value().getLeastSignificantBits());
        place.putInt(chunk).put(stored.get(0));
        CRC32C crc = new CRC32C();
        crc.update(place.flip());
        crc.update(stored.slice(HEADER, stored.limit() - HEADER));
        return (int) crc.getValue();
    }

    /**
     * Decodes a chunk. Fails with {@code CORRUPTION} if it is damaged or does not have exactly
     * {@code length} octets; the size in the stored data is not trusted.
     *
     * @param length at most {@link MailboxLimits#CHUNK_OCTETS}
     */
    static byte[] decode(BlobId blob, int chunk, Octets stored, int length) {
        return decompress(intact(blob, chunk, stored), length);
    }

    /** Like {@link #decode(BlobId, int, Octets, int)}, for a chunk of unknown length. */
    public static byte[] decode(BlobId blob, int chunk, Octets stored) {
        byte[] intact = intact(blob, chunk, stored);
        int coded = intact.length - HEADER;
        long length = intact[0] == ZSTD ? Zstd.getFrameContentSize(intact, HEADER, coded) : coded;
        return decompress(intact, Math.clamp(length, 0, MailboxLimits.CHUNK_OCTETS));
    }

    /** The stored chunk with its header, after checking it. */
    private static byte[] intact(BlobId blob, int chunk, Octets stored) {
        byte[] octets = stored.shared();
        ByteBuffer buffer = ByteBuffer.wrap(octets);
        if (octets.length < HEADER || buffer.getInt(CRC_AT) != crc(blob, chunk, buffer)) {
            throw damaged();
        }
        return octets;
    }

    private static byte[] decompress(byte[] stored, int length) {
        return switch (stored[0]) {
            case PLAIN -> exactly(Arrays.copyOfRange(stored, HEADER, stored.length), length);
            case ZSTD -> inflate(stored, length);
            default ->
                    throw new MailException(
                            MailError.CORRUPTION,
                            "A chunk was written by a newer version: upgrade this node");
        };
    }

    private static byte[] exactly(byte[] plain, int length) {
        if (plain.length != length) {
            throw damaged();
        }
        return plain;
    }

    private static byte[] inflate(byte[] stored, int length) {
        byte[] plain = new byte[length];
        try {
            return exactly(plain, DECOMPRESSION.decompress(stored, HEADER, plain));
        } catch (ZstdException e) {
            throw damaged();
        }
    }

    private static MailException damaged() {
        return new MailException(MailError.CORRUPTION, "A stored chunk of a message is damaged");
    }
}
