package io.culver.transfer.mailfile.tree;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Counts the octets that are read from a stream. */
class Counted extends FilterInputStream {
    private long octets;

    Counted(InputStream in) {
        super(in);
    }

    final long octets() {
        return octets;
    }

    /** Called after each read; may throw to end the reading. */
    void counted() throws IOException {}

    private int count(int result, int octetsRead) throws IOException {
        if (result >= 0) {
            octets += octetsRead;
            counted();
        }
        return result;
    }

    @Override
    public int read() throws IOException {
        return count(in.read(), 1);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int read = in.read(buffer, offset, length);
        return count(read, read);
    }

    @Override
    public long skip(long count) throws IOException {
        long skipped = in.skip(count);
        octets += skipped;
        counted();
        return skipped;
    }

    @Override
    public boolean markSupported() {
        return false;
    }
}
