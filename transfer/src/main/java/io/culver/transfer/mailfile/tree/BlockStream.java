package io.culver.transfer.mailfile.tree;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/** A stream that passes all reading and skipping through one method, which a subclass checks. */
abstract class BlockStream extends InputStream {
    private final Closeable source;

    BlockStream(Closeable source) {
        this.source = source;
    }

    @Override
    public abstract int read(byte[] buffer, int offset, int length) throws IOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public final void close() throws IOException {
        source.close();
    }
}
