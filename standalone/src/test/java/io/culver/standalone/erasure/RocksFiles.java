package io.culver.standalone.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;

/** Decodes RocksDB's files, as its own readers hide deleted and overwritten rows. */
final class RocksFiles {
    private static final int LOG_BLOCK = 32 << 10;
    private static final int LOG_HEADER = 7;
    private static final int BLOB_HEADER = 30;
    private static final int BLOB_COMPRESSION_AT = 13;
    private static final int BLOB_FOOTER = 32;
    private static final int BLOCK_TRAILER = 5;
    private static final int ROWS_PER_RESTART = 16;

    static {
        RocksDB.loadLibrary();
    }

    private RocksFiles() {}

    /** Passes the key and the value of each live row, with a name for the row. */
    static void readRows(Path database, BiConsumer<String, byte[]> sink) throws IOException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var options = new Options()) {
            List<ColumnFamilyDescriptor> families =
                    RocksDB.listColumnFamilies(options, database.toString()).stream()
                            .map(ColumnFamilyDescriptor::new)
                            .toList();
            try (RocksDB rocks = RocksDB.openReadOnly(database.toString(), families, handles)) {
                for (ColumnFamilyHandle family : handles) {
                    readRows(rocks, family, sink);
                }
            }
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    private static void readRows(
            RocksDB rocks, ColumnFamilyHandle family, BiConsumer<String, byte[]> sink)
            throws RocksDBException {
        try (RocksIterator rows = rocks.newIterator(family)) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                String name = printable(family.getName()) + " " + printable(rows.key());
                sink.accept(name, rows.key());
                sink.accept(name, rows.value());
            }
            rows.status();
        }
    }

    private static String printable(byte[] octets) {
        var text = new StringBuilder();
        for (byte it : octets) {
            text.append(
                    it > ' ' && it <= '~'
                            ? Character.toString(it)
                            : "%" + HexFormat.of().toHexDigits(it));
        }
        return text.toString();
    }

    /** Passes all keys and values in a file. Ignores files that are not RocksDB's. */
    static void decode(Path file, Consumer<byte[]> sink) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (name.matches("[0-9]+\\.sst")) {
            decodeTable(file, sink);
        } else if (name.matches("[0-9]+\\.blob")) {
            decodeBlobs(read(file), sink);
        } else if (name.matches("[0-9]+\\.log(\\.[0-9]+)?|MANIFEST-[0-9]+")) {
            sink.accept(withoutHeaders(read(file)));
        }
    }

    private static ByteBuffer read(Path file) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Joins the fragments into which a log cuts its records. */
    private static byte[] withoutHeaders(ByteBuffer log) {
        var joined = new ByteArrayOutputStream();
        while (log.remaining() >= LOG_HEADER) {
            int left = LOG_BLOCK - log.position() % LOG_BLOCK;
            int length = left < LOG_HEADER ? 0 : log.getChar(log.position() + Integer.BYTES);
            skip(log, Math.min(left, LOG_HEADER));
            joined.writeBytes(take(log, Math.min(length, log.remaining())));
        }
        return joined.toByteArray();
    }

    private static void decodeBlobs(ByteBuffer file, Consumer<byte[]> sink) {
        boolean isCompressed = file.get(BLOB_COMPRESSION_AT) != 0;
        skip(file, BLOB_HEADER);
        while (file.remaining() > BLOB_FOOTER) {
            int key = Math.toIntExact(file.getLong());
            int value = Math.toIntExact(file.getLong());
            skip(file, 2 * Long.BYTES); // expiration and checksums
            sink.accept(take(file, key));
            sink.accept(isCompressed ? lz4(file) : take(file, value));
        }
    }

    /** Deleted ranges follow the blocks of rows. They are plain, and need no decoding. */
    private static void decodeTable(Path path, Consumer<byte[]> sink) throws IOException {
        TableProperties table = properties(path);
        ByteBuffer file = read(path);
        long rows = 0;
        while (file.position() < table.getDataSize()) {
            // A compressed block begins with its size, a plain one with a key that shares nothing.
            boolean isCompressed = file.get(file.position()) != 0;
            rows += decodeBlock(isCompressed ? ByteBuffer.wrap(lz4(file)) : file, sink);
            skip(file, BLOCK_TRAILER);
        }
        assertEquals(table.getNumEntries() - table.getNumRangeDeletions(), rows, "rows of " + path);
    }

    private static TableProperties properties(Path table) throws IOException {
        try (var options = new Options();
                var reader = new SstFileReader(options)) {
            reader.open(table.toString());
            return reader.getTableProperties();
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    /** Returns the number of rows. They end at a list of offsets, of which the first is zero. */
    private static int decodeBlock(ByteBuffer block, Consumer<byte[]> sink) {
        byte[] key = new byte[0];
        int rows = 0;
        for (; block.getInt(block.position()) != 0; rows++) {
            int shared = varint(block);
            int own = varint(block);
            int value = varint(block);
            key = Arrays.copyOf(key, shared + own);
            block.get(key, shared, own);
            sink.accept(key);
            sink.accept(take(block, value));
        }
        skip(block, (Math.ceilDiv(rows, ROWS_PER_RESTART) + 1) * Integer.BYTES);
        return rows;
    }

    /** Reads a size and an LZ4 block. */
    private static byte[] lz4(ByteBuffer in) {
        return lz4(varint(in), in);
    }

    /** Reads an LZ4 block from a little-endian buffer: literals and repetitions in turn. */
    static byte[] lz4(int size, ByteBuffer in) {
        ByteBuffer out = ByteBuffer.allocate(size);
        while (out.hasRemaining()) {
            int token = Byte.toUnsignedInt(in.get());
            out.put(take(in, lz4Length(token >> 4, in)));
            if (out.hasRemaining()) {
                int distance = in.getChar();
                for (int left = lz4Length(token & 15, in) + 4; left > 0; left--) {
                    out.put(out.get(out.position() - distance));
                }
            }
        }
        return out.array();
    }

    private static int lz4Length(int inToken, ByteBuffer in) {
        int length = inToken;
        boolean hasMore = inToken == 15;
        while (hasMore) {
            int more = Byte.toUnsignedInt(in.get());
            length += more;
            hasMore = more == 255;
        }
        return length;
    }

    private static int varint(ByteBuffer in) {
        int octet = in.get();
        return octet >= 0 ? octet : (octet & 127) | (varint(in) << 7);
    }

    private static byte[] take(ByteBuffer in, int count) {
        byte[] octets = new byte[count];
        in.get(octets);
        return octets;
    }

    private static void skip(ByteBuffer in, int count) {
        in.position(in.position() + count);
    }
}
