package io.culver.node.feature.hold.evidence;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes a ZIP archive of any size in constant memory: its directory waits on disk, whereas the JDK
 * and Commons Compress keep an object for each entry. The sections are those of PKWARE's APPNOTE.
 */
final class ZipWriter implements AutoCloseable {
    /** In a field of four octets, it means that the value is in a field of ZIP64. */
    private static final long LARGE = 0xFFFF_FFFFL;

    private static final int MANY = 0xFFFF;
    private static final short VERSION = 20;
    private static final short VERSION_ZIP64 = 45;

    /** Sizes follow the data, and names are UTF-8. */
    private static final short FLAGS = 0x0808;

    /** Room for any record, without its name. */
    private static final int RECORD_OCTETS = 128;

    /** The octets of an entry. */
    @FunctionalInterface
    interface Content {
        void writeTo(Consumer<byte[]> out);
    }

    private final Consumer<byte[]> out;
    private final Spool directory;
    private final int dosTime;
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    private final CRC32 crc = new CRC32();
    private final byte[] deflated = new byte[64 << 10];
    private long position;
    private long entries;

    /**
     * Begins an archive.
     *
     * @param position of its first octet in the file
     * @param time of all entries
     */
    ZipWriter(Consumer<byte[]> out, long position, Spool directory, Instant time) {
        this.out = out;
        this.position = position;
        this.directory = directory;
        OffsetDateTime at = time.atOffset(ZoneOffset.UTC);
        dosTime =
                (Math.clamp(at.getYear() - 1980L, 0, 127) << 25)
                        | (at.getMonthValue() << 21)
                        | (at.getDayOfMonth() << 16)
                        | (at.getHour() << 11)
                        | (at.getMinute() << 5)
                        | (at.getSecond() / 2);
    }

    void add(String path, Content content) {
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        long start = position;
        write(localHeader(name));
        deflater.reset();
        crc.reset();
        content.writeTo(this::compress);
        deflater.finish();
        while (!deflater.finished()) {
            drain();
        }
        write(descriptor());
        directory.add(centralHeader(name, start));
        entries++;
    }

    private void compress(byte[] piece) {
        crc.update(piece);
        deflater.setInput(piece);
        while (!deflater.needsInput()) {
            drain();
        }
    }

    private void drain() {
        write(Arrays.copyOf(deflated, deflater.deflate(deflated)));
    }

    /** Section 4.3.7. */
    private byte[] localHeader(byte[] name) {
        ByteBuffer it = begin(0x04034b50, name.length).putShort(VERSION);
        it.putShort(FLAGS).putShort((short) Deflater.DEFLATED).putInt(dosTime);
        it.putInt(0).putInt(0).putInt(0); // checksum and sizes are in the descriptor
        return end(it.putShort((short) name.length).putShort((short) 0).put(name));
    }

    /** Section 4.3.9. */
    private byte[] descriptor() {
        long packed = deflater.getBytesWritten();
        long size = deflater.getBytesRead();
        ByteBuffer it = begin(0x08074b50, 0).putInt((int) crc.getValue());
        return end(
                Math.max(packed, size) >= LARGE
                        ? it.putLong(packed).putLong(size)
                        : it.putInt((int) packed).putInt((int) size));
    }

    /** Sections 4.3.12 and 4.5.3. */
    private byte[] centralHeader(byte[] name, long start) {
        long packed = deflater.getBytesWritten();
        long size = deflater.getBytesRead();
        long[] large = LongStream.of(size, packed, start).filter(it -> it >= LARGE).toArray();
        int extra = large.length * Long.BYTES;
        short version = extra == 0 ? VERSION : VERSION_ZIP64;
        ByteBuffer it = begin(0x02014b50, name.length).putShort(version).putShort(version);
        it.putShort(FLAGS).putShort((short) Deflater.DEFLATED).putInt(dosTime);
        it.putInt((int) crc.getValue()).putInt(capped(packed)).putInt(capped(size));
        it.putShort((short) name.length).putShort((short) (extra == 0 ? 0 : extra + 4));
        it.put(new byte[10]); // no comment, the first disk, no attributes
        it.putInt(capped(start)).put(name);
        if (extra > 0) {
            it.putShort((short) 1).putShort((short) extra);
            LongStream.of(large).forEach(it::putLong);
        }
        return end(it);
    }

    /** Writes the directory, without which no program opens the archive. Sections 4.3.14 to 16. */
    void finish() {
        long start = position;
        directory.writeTo(this::write);
        long size = position - start;
        if (entries >= MANY || position >= LARGE) {
            ByteBuffer wide = begin(0x06064b50, 0).putLong(44);
            wide.putShort(VERSION_ZIP64).putShort(VERSION_ZIP64).putInt(0).putInt(0);
            write(end(wide.putLong(entries).putLong(entries).putLong(size).putLong(start)));
            write(end(begin(0x07064b50, 0).putInt(0).putLong(start + size).putInt(1)));
        }
        short count = (short) Math.min(entries, MANY);
        ByteBuffer last = begin(0x06054b50, 0).putInt(0).putShort(count).putShort(count);
        write(end(last.putInt(capped(size)).putInt(capped(start)).putShort((short) 0)));
    }

    private static int capped(long value) {
        return (int) Math.min(value, LARGE);
    }

    private static ByteBuffer begin(int signature, int nameLength) {
        return ByteBuffer.allocate(RECORD_OCTETS + nameLength)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(signature);
    }

    private static byte[] end(ByteBuffer record) {
        byte[] octets = new byte[record.position()];
        record.get(0, octets);
        return octets;
    }

    private void write(byte[] octets) {
        out.accept(octets);
        position += octets.length;
    }

    @Override
    public void close() {
        deflater.end();
    }
}
