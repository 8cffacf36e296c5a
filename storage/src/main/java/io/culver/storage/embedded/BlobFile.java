package io.culver.storage.embedded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Checks one of RocksDB's files for large values: a header, records of {@code key-size(8)
 * value-size(8) expiration(8) header-checksum(4) checksum(4) key value}, and a footer. See {@code
 * db/blob/blob_log_format.h} of RocksDB.
 */
final class BlobFile {
    private static final int HEADER = 30;
    private static final int RECORD_HEADER = 32;
    private static final int FOOTER = 32;
    private static final int CHECKSUM = Integer.BYTES;
    private static final int MAGIC = 2_395_959;
    private static final int LZ4 = 4;

    /** A header has no checksum, but those of a column family are all the same. */
    private static final Set<ByteBuffer> HEADERS =
            Set.of(header(ColumnFamily.OBJECT, LZ4), header(ColumnFamily.CHUNK, 0));

    private BlobFile() {}

    private static ByteBuffer header(ColumnFamily family, int compression) {
        return ByteBuffer.allocate(HEADER)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(MAGIC)
                .putInt(1) // the version
                .putInt(family.id())
                .put((byte) 0) // nothing expires
                .put((byte) compression)
                .clear();
    }

    static boolean isOf(ColumnFamily family, Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            return read(file, 0, HEADER).getInt(2 * Integer.BYTES) == family.id();
        }
    }

    /** Reads the whole file. */
    static boolean isSound(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            long end = file.size() - FOOTER;
            if (end < HEADER || !HEADERS.contains(read(file, 0, HEADER))) {
                return false;
            }
            long at = HEADER;
            while (at < end) {
                ByteBuffer header = read(file, at, RECORD_HEADER);
                long octets = header.getLong(0) + header.getLong(Long.BYTES);
                at += RECORD_HEADER;
                if (!endsWithChecksum(header, RECORD_HEADER - CHECKSUM)
                        || octets > end - at
                        || checksum(read(file, at, Math.toIntExact(octets)))
                                != header.getInt(RECORD_HEADER - CHECKSUM)) {
                    return false;
                }
                at += octets;
            }
            return endsWithChecksum(read(file, end, FOOTER), FOOTER);
        }
    }

    private static boolean endsWithChecksum(ByteBuffer octets, int length) {
        return checksum(octets.slice(0, length - CHECKSUM)) == octets.getInt(length - CHECKSUM);
    }

    private static int checksum(ByteBuffer octets) {
        var checksum = new CRC32C();
        checksum.update(octets);
        return RecordFile.masked(checksum);
    }

    private static ByteBuffer read(FileChannel file, long at, int octets) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(octets).order(ByteOrder.LITTLE_ENDIAN);
        while (buffer.hasRemaining() && file.read(buffer, at + buffer.position()) > 0) {
            // the rest
        }
        return buffer.clear();
    }
}
