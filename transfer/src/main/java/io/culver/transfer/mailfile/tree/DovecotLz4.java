package io.culver.transfer.mailfile.tree;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;

/**
 * Decompresses Dovecot's own LZ4 format: a signature, the size of a chunk, then LZ4 blocks, each
 * with its length before it. See {@code iostream-lz4.h} of Dovecot.
 */
final class DovecotLz4 extends BlockStream {
    static final byte[] SIGNATURE =
            "Dovecot-LZ4\r*\u009B\u00C5".getBytes(StandardCharsets.ISO_8859_1);

    /** Dovecot reads no longer blocks either. */
    private static final int BLOCK_MAX = 1 << 20;

    private final DataInputStream in;
    private InputStream block = InputStream.nullInputStream();

    DovecotLz4(InputStream in) throws IOException {
        super(in);
        this.in = new DataInputStream(in);
        this.in.skipNBytes(SIGNATURE.length + Integer.BYTES);
    }

    static boolean matches(byte[] beginning) {
        return Arrays.equals(Arrays.copyOf(beginning, SIGNATURE.length), SIGNATURE);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int read = block.read(buffer, offset, length);
        while (read < 0 && nextBlock()) {
            read = block.read(buffer, offset, length);
        }
        return read;
    }

    private boolean nextBlock() throws IOException {
        int first = in.read();
        if (first < 0) {
            return false;
        }
        int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
        if (length <= 0 || length > BLOCK_MAX) {
            throw new IOException("invalid length of a block");
        }
        byte[] packed = in.readNBytes(length);
        if (packed.length < length) {
            throw new EOFException();
        }
        block = new BlockLZ4CompressorInputStream(new ByteArrayInputStream(packed));
        return true;
    }
}
