package io.culver.mailbox.store.encryption;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdDictCompress;
import com.github.luben.zstd.ZstdDictDecompress;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * zstd with a dictionary of header text, since most values are too small to be compressed alone.
 * Keeps native contexts for reuse. Thread-safe.
 */
final class Compression {
    /** A stored format: the file must never change. */
    static final byte[] DICTIONARY = readDictionary();

    private static final int LEVEL = 3;
    private static final int CONTEXTS = 16;
    private static final ZstdDictCompress FOR_WRITING = new ZstdDictCompress(DICTIONARY, LEVEL);
    private static final ZstdDictDecompress FOR_READING = new ZstdDictDecompress(DICTIONARY);
    private static final Queue<ZstdCompressCtx> WRITERS = new ArrayBlockingQueue<>(CONTEXTS);
    private static final Queue<ZstdDecompressCtx> READERS = new ArrayBlockingQueue<>(CONTEXTS);

    private Compression() {}

    /** Line ends become those of mail, whatever a checkout has made of them. */
    private static byte[] readDictionary() {
        try (InputStream in =
                Objects.requireNonNull(Compression.class.getResourceAsStream("dictionary-1.txt"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
            return String.join("\r\n", text.lines().toList()).getBytes(StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Absent if the result would not be smaller. */
    static Optional<ByteBuffer> compress(byte[] plain) {
        byte[] room = new byte[Math.toIntExact(Zstd.compressBound(plain.length))];
        ZstdCompressCtx context =
                Objects.requireNonNullElseGet(
                        WRITERS.poll(),
                        () -> new ZstdCompressCtx().setMagicless(true).loadDict(FOR_WRITING));
        try {
            int size = context.compressByteArray(room, 0, room.length, plain, 0, plain.length);
            return size < plain.length
                    ? Optional.of(ByteBuffer.wrap(room, 0, size))
                    : Optional.empty();
        } finally {
            if (!WRITERS.offer(context)) {
                context.close();
            }
        }
    }

    /** Takes only what the cipher has authenticated, so its size can be trusted. */
    static byte[] decompress(byte[] compressed) {
        byte[] plain =
                new byte
                        [Math.toIntExact(
                                Zstd.getFrameContentSize(compressed, 0, compressed.length, true))];
        ZstdDecompressCtx context =
                Objects.requireNonNullElseGet(
                        READERS.poll(),
                        () -> new ZstdDecompressCtx().setMagicless(true).loadDict(FOR_READING));
        try {
            var _ =
                    context.decompressByteArray(
                            plain, 0, plain.length, compressed, 0, compressed.length);
            return plain;
        } finally {
            if (!READERS.offer(context)) {
                context.close();
            }
        }
    }
}
