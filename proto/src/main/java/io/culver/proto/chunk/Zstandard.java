package io.culver.proto.chunk;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * zstd with native contexts that are reused, as a new one costs about as much as a small message.
 * Thread-safe.
 */
final class Zstandard {
    /** Level 3 takes half as long again, and saves 1 % of today's mail. */
    private static final int LEVEL = 1;

    /** Of each kind, with some hundred KiB each. No thread waits while it has one. */
    private static final int KEPT = Math.min(16, 2 * Runtime.getRuntime().availableProcessors());

    private static final Queue<ZstdCompressCtx> COMPRESSORS = new ArrayBlockingQueue<>(KEPT);
    private static final Queue<ZstdDecompressCtx> DECOMPRESSORS = new ArrayBlockingQueue<>(KEPT);

    private Zstandard() {}

    /** The room that compressing so many octets can take. */
    static int bound(int octets) {
        return Math.toIntExact(Zstd.compressBound(octets));
    }

    /** Appends a frame with the first octets of {@code plain}, and returns its size. */
    static int compress(byte[] plain, int length, ByteBuffer out) {
        ZstdCompressCtx known = COMPRESSORS.poll();
        ZstdCompressCtx context = known == null ? new ZstdCompressCtx().setLevel(LEVEL) : known;
        try {
            int at = out.arrayOffset() + out.position();
            int size =
                    context.compressByteArray(out.array(), at, out.remaining(), plain, 0, length);
            out.position(out.position() + size);
            return size;
        } finally {
            if (!COMPRESSORS.offer(context)) {
                context.close();
            }
        }
    }

    /**
     * Fills {@code plain} from {@code start} to its end, and fails unless the frame fits exactly.
     */
    static void decompress(byte[] stored, int from, int length, byte[] plain, int start) {
        ZstdDecompressCtx known = DECOMPRESSORS.poll();
        ZstdDecompressCtx context = known == null ? new ZstdDecompressCtx() : known;
        try {
            int room = plain.length - start;
            if (context.decompressByteArray(plain, start, room, stored, from, length) != room) {
                throw ChunkCodec.damaged();
            }
        } finally {
            if (!DECOMPRESSORS.offer(context)) {
                context.close();
            }
        }
    }
}
