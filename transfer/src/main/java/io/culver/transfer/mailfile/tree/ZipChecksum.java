package io.culver.transfer.mailfile.tree;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;

/** Checks the content of a zip entry at its end, which Commons Compress leaves to its callers. */
final class ZipChecksum extends BlockStream {
    private final InputStream in;
    private final long expected;
    private final CRC32 crc = new CRC32();

    /**
     * @param expected {@link ZipArchiveEntry#CRC_UNKNOWN} if the archive ends before the checksum
     */
    ZipChecksum(InputStream in, long expected) {
        super(in);
        this.in = new Unpacked(in);
        this.expected = expected;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int read = in.read(buffer, offset, length);
        if (read >= 0) {
            crc.update(buffer, offset, read);
        } else if (expected != ZipArchiveEntry.CRC_UNKNOWN && expected != crc.getValue()) {
            throw new Faults.Damage("wrong checksum");
        }
        return read;
    }
}
