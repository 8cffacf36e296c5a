package io.culver.storage.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * A file in the format of RocksDB's write-ahead logs and manifests, as far as it can be read.
 * RocksDB itself stops at the first unreadable record, and does not report what follows it.
 *
 * <p>The file consists of blocks of 32 KiB. A record has one fragment in each block that it
 * touches. A fragment is {@code checksum(4) length(2) type(1) payload}. See {@code db/log_format.h}
 * of RocksDB.
 *
 * @param readable the octets up to the end of the last record before any unreadable one
 * @param rest what follows them
 */
record RecordFile(Path path, long size, long readable, Rest rest) {
    /** What follows the readable records. */
    enum Rest {
        NOTHING,
        /** A record that was never written whole, as a power cut leaves it. */
        TORN_END,
        /** The last record was written whole, and has changed since. */
        DAMAGED_END,
        /** An unreadable record, and readable ones behind it. */
        DAMAGE_AND_RECORDS
    }

    private static final int BLOCK = 32 << 10;
    private static final int SECTOR = 512;
    private static final int HEADER = 7;
    private static final int LENGTH_AT = 4;
    private static final int TYPE_AT = 6;
    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int MIDDLE = 3;
    private static final int LAST = 4;

    /** The octets of each record that visitors get: the header of a write batch. */
    static final int BEGINNING = 12;

    /**
     * Reads a file.
     *
     * @param visitor gets the beginning of each readable record, in little-endian order; returns
     *     false if it does not follow the record before it
     */
    static RecordFile read(Path path, Predicate<ByteBuffer> visitor) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            var reader = new Reader(in);
            Rest rest = reader.read(visitor);
            return new RecordFile(path, Files.size(path), reader.readable, rest);
        }
    }

    /** A checksum as RocksDB stores it. */
    static int masked(CRC32C checksum) {
        return Integer.rotateRight((int) checksum.getValue(), 15) + 0xA282_EAD8;
    }

    private static final class Reader {
        private final InputStream in;
        private final byte[] block = new byte[BLOCK];
        private final ByteBuffer numbers = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
        private final ByteBuffer beginning =
                ByteBuffer.allocate(BEGINNING).order(ByteOrder.LITTLE_ENDIAN);
        private long blockAt = -BLOCK;
        private int filled;
        private long readable;

        Reader(InputStream in) {
            this.in = in;
        }

        Rest read(Predicate<ByteBuffer> visitor) throws IOException {
            boolean isWithinRecord = false;
            while (nextBlock()) {
                for (int at = 0; at < filled && at <= BLOCK - HEADER; at += HEADER + length(at)) {
                    if (!isFragment(at) || beginsRecord(at) == isWithinRecord) {
                        return restFrom(at);
                    }
                    beginning.put(block, at + HEADER, Math.min(length(at), beginning.remaining()));
                    isWithinRecord = type(at) == FIRST || type(at) == MIDDLE;
                    if (!isWithinRecord) {
                        if (!visitor.test(beginning.flip())) {
                            return Rest.DAMAGE_AND_RECORDS;
                        }
                        beginning.clear();
                        readable = blockAt + at + HEADER + length(at);
                    }
                }
            }
            return isWithinRecord ? Rest.TORN_END : Rest.NOTHING;
        }

        private boolean nextBlock() throws IOException {
            blockAt += BLOCK;
            filled = in.readNBytes(block, 0, BLOCK);
            return filled > 0;
        }

        /** Searches every position, as the damage may be in a length. */
        private Rest restFrom(int unreadable) throws IOException {
            boolean wasWhole = wasWhole(unreadable);
            int from = unreadable;
            do {
                for (int at = from; at + HEADER < filled; at++) {
                    if (beginsRecord(at) && isFragment(at)) {
                        return Rest.DAMAGE_AND_RECORDS;
                    }
                }
                from = 0;
            } while (nextBlock());
            return wasWhole ? Rest.DAMAGED_END : Rest.TORN_END;
        }

        /** Whether an unreadable fragment has all its octets. A power cut leaves zeros, or none. */
        private boolean wasWhole(int at) {
            if (at + HEADER > filled) {
                return false;
            }
            for (int type = FULL; type <= LAST; type++) {
                if (hasChecksum(at, type, filled - at - HEADER)) {
                    return true; // only its type or length has changed
                }
            }
            return fits(at) && !hasEmptySector(at, at + HEADER + length(at));
        }

        private boolean hasEmptySector(int from, int to) {
            byte[] zeros = new byte[SECTOR];
            for (int at = Math.ceilDiv(from, SECTOR) * SECTOR; at < to; at += SECTOR) {
                int end = Math.min(at + SECTOR, filled);
                if (Arrays.equals(block, at, end, zeros, 0, end - at)) {
                    return true;
                }
            }
            return false;
        }

        private boolean isFragment(int at) {
            return at + HEADER <= filled && fits(at) && hasChecksum(at, type(at), length(at));
        }

        private boolean fits(int at) {
            return type(at) >= FULL && type(at) <= LAST && at + HEADER + length(at) <= filled;
        }

        private boolean hasChecksum(int at, int type, int length) {
            var checksum = new CRC32C();
            checksum.update(type);
            checksum.update(block, at + HEADER, length);
            return masked(checksum) == numbers.getInt(at);
        }

        private boolean beginsRecord(int at) {
            return type(at) == FULL || type(at) == FIRST;
        }

        private int type(int at) {
            return block[at + TYPE_AT];
        }

        private int length(int at) {
            return Short.toUnsignedInt(numbers.getShort(at + LENGTH_AT));
        }
    }
}
