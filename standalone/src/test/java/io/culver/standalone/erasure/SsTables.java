package io.culver.standalone.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;

/** Decompresses Cassandra's SSTables, and joins their chunks, as a word may span two of them. */
final class SsTables {
    private static final String DATA = "-Data.db";
    private static final int CHECKSUM = Integer.BYTES;

    private SsTables() {}

    /** Passes the whole content of a compressed {@code Data.db}. Ignores other files. */
    static void decompress(Path file, Consumer<byte[]> sink) throws IOException {
        String name = String.valueOf(file.getFileName());
        Path description = file.resolveSibling(name.replace(DATA, "-CompressionInfo.db"));
        if (name.endsWith(DATA) && Files.exists(description)) {
            try (var in = new DataInputStream(Files.newInputStream(description))) {
                sink.accept(join(in, Files.readAllBytes(file)));
            }
        }
    }

    private static byte[] join(DataInputStream description, byte[] data) throws IOException {
        String compressor = description.readUTF();
        for (int left = 2 * description.readInt(); left > 0; left--) {
            var _ = description.readUTF(); // the names and values of its options
        }
        int chunkSize = description.readInt();
        int plainFrom = description.readInt();
        long size = description.readLong();
        int chunks = description.readInt();
        var joined = new ByteArrayOutputStream();
        int from = chunks == 0 ? 0 : Math.toIntExact(description.readLong());
        for (int left = chunks; left > 0; left--) {
            int to = left == 1 ? data.length : Math.toIntExact(description.readLong());
            byte[] chunk = Arrays.copyOfRange(data, from, to - CHECKSUM);
            int plainSize = (int) Math.min(chunkSize, size - joined.size());
            // A chunk that compresses badly is stored as it is, and a short one is padded then.
            byte[] plain = chunk.length >= plainFrom ? chunk : expand(compressor, chunk, plainSize);
            joined.write(plain, 0, Math.min(plain.length, plainSize));
            from = to;
        }
        assertEquals(size, joined.size(), "octets of an SSTable");
        return joined.toByteArray();
    }

    private static byte[] expand(String compressor, byte[] chunk, int size) {
        ByteBuffer in = ByteBuffer.wrap(chunk).order(ByteOrder.LITTLE_ENDIAN);
        return switch (compressor) {
            case "LZ4Compressor" -> RocksFiles.lz4(in.getInt(), in);
            case "ZstdCompressor" -> Zstd.decompress(chunk, size);
            default -> throw new AssertionError("unknown compressor: " + compressor);
        };
    }
}
