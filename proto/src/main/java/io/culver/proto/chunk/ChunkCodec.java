package io.culver.proto.chunk;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes and decodes a chunk: one octet for the format, four for a checksum, then the octets in
 * that format. The checksum is left to the store.
 */
public final class ChunkCodec {
    /** The most octets of a message in one chunk. */
    public static final int OCTETS = 128 * 1024;

    public static final int HEADER = 5;

    public static final byte PLAIN = 0;
    public static final byte ZSTD = 1;

    /** See {@link Base64Runs}. Versions before 0.7 take such a chunk for damage. */
    public static final byte DECODED_BASE64 = 2;

    private ChunkCodec() {}

    /** Encodes the first {@code length} octets as they are. */
    public static byte[] plain(byte[] plain, int length) {
        byte[] stored = new byte[HEADER + length];
        System.arraycopy(plain, 0, stored, HEADER, length);
        return stored;
    }

    /** Compresses the first {@code length} octets, if that makes them smaller. */
    public static byte[] compress(byte[] plain, int length) {
        ByteBuffer out = ByteBuffer.allocate(HEADER + Zstandard.bound(length));
        return Zstandard.compress(plain, length, out.put(ZSTD).position(HEADER)) < length
                ? Arrays.copyOf(out.array(), out.position())
                : plain(plain, length);
    }

    /** The same, but decodes base64 first, if the result is seen to give back the same octets. */
    public static byte[] compressDecoded(byte[] plain, int length) {
        return Base64Runs.encode(plain, length)
                .filter(it -> it.length < HEADER + length && givesBack(it, plain, length))
                .orElseGet(() -> compress(plain, length));
    }

    static boolean givesBack(byte[] stored, byte[] plain, int length) {
        try {
            byte[] decoded = decode(stored);
            return Arrays.equals(decoded, 0, decoded.length, plain, 0, length);
        } catch (MailException _) {
            return false;
        }
    }

    /** The size that a chunk claims to have when it is decoded. Fails as {@link #decode}. */
    public static int length(byte[] stored) {
        if (stored.length < HEADER) {
            throw damaged();
        }
        long length =
                switch (stored[0]) {
                    case PLAIN -> stored.length - HEADER;
                    case ZSTD -> frameLength(stored);
                    case DECODED_BASE64 -> Base64Runs.length(stored);
                    default -> throw Cause.NEWER_FORMAT.refusal();
                };
        if (length < 0 || length > OCTETS) {
            throw damaged();
        }
        return (int) length;
    }

    private static long frameLength(byte[] stored) {
        int size = stored.length - HEADER;
        return size == 0 ? -1 : Zstd.getFrameContentSize(stored, HEADER, size);
    }

    /** Fails with {@code CORRUPTION} unless the octets are of their format. */
    public static byte[] decode(byte[] stored) {
        int length = length(stored);
        if (stored[0] == PLAIN) {
            return Arrays.copyOfRange(stored, HEADER, stored.length);
        }
        byte[] plain = new byte[length];
        try {
            if (stored[0] == ZSTD) {
                Zstandard.decompress(stored, HEADER, stored.length - HEADER, plain, 0);
            } else {
                Base64Runs.decode(stored, plain);
            }
            return plain;
        } catch (ZstdException
                | IndexOutOfBoundsException
                | BufferUnderflowException
                | IllegalArgumentException _) {
            throw damaged();
        }
    }

    public static MailException damaged() {
        return new MailException(MailError.CORRUPTION, "A stored chunk of a message is damaged");
    }
}
