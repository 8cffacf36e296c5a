package io.culver.transfer.mailfile.tree;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * A tar file that knows whether it was whole. Names are octets, as ISO-8859-1, unless pax has them.
 */
final class TarStream extends TarArchiveInputStream {
    /** Also the size of a block, so that nothing after the end mark is skipped as padding. */
    private static final int RECORD = 512;

    private boolean hasEndMark;

    TarStream(InputStream unpacked) {
        super(
                new BufferedInputStream(unpacked, 1 << 16),
                RECORD,
                StandardCharsets.ISO_8859_1.name());
    }

    /** Commons Compress takes a missing record for the end, too. */
    @Override
    protected boolean isEOFRecord(byte[] record) {
        boolean isEnd = super.isEOFRecord(record);
        hasEndMark |= isEnd && record != null;
        return isEnd;
    }

    /**
     * Reads what follows the last entry, so that a decompressor checks its checksum. Returns what
     * is wrong with the end.
     */
    Optional<String> finish() throws IOException {
        byte[] rest = new byte[1 << 13];
        boolean hasMore = false;
        try {
            for (int read = in.read(rest); read >= 0; read = in.read(rest)) {
                for (int i = 0; i < read; i++) {
                    hasMore |= rest[i] != 0;
                }
            }
        } catch (Unpacked.Trailing _) {
            // Programs for tapes fill up the compressed file.
        }
        if (!hasEndMark) {
            return Optional.of("is cut off");
        }
        return hasMore ? Optional.of("has data that cannot be read") : Optional.empty();
    }
}
