package io.culver.mime;

import io.culver.model.Computing;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** A stream that decodes another one. Reads in blocks, so that reading single octets is fast. */
abstract class DecodingInputStream extends InputStream {
    /** Small, because each encoded word of a header creates a stream. */
    private static final int BLOCK = 512;

    private final InputStream encoded;
    private final byte[] block = new byte[BLOCK];
    private int at;
    private int end;

    /** The encoded octets before the block. */
    private long before;

    DecodingInputStream(InputStream encoded) {
        this.encoded = encoded;
    }

    /** The next decoded octet, or -1. */
    abstract int nextDecoded() throws IOException;

    /** The number of encoded octets that were taken. */
    final long taken() {
        return before + at;
    }

    /**
     * Where a new stream could continue in place of this one. Empty if that is not possible here.
     */
    Optional<Position> position() {
        return Optional.empty();
    }

    /**
     * A place between two decoded octets.
     *
     * @param encoded the offset of the next encoded octet
     * @param state what the decoder remembers there; 0 at the beginning
     */
    record Position(long encoded, int state) {}

    /** The next encoded octet, or -1. */
    final int nextEncoded() throws IOException {
        if (at == end) {
            Computing.giveWay();
            before += end;
            end = Math.max(0, encoded.read(block, 0, block.length));
            at = 0;
            if (end == 0) {
                return -1;
            }
        }
        return block[at++] & 0xFF;
    }

    @Override
    public final int read() throws IOException {
        return nextDecoded();
    }

    @Override
    public final int read(byte[] target, int offset, int length) throws IOException {
        int count = 0;
        while (count < length) {
            int octet = nextDecoded();
            if (octet < 0) {
                return count == 0 ? -1 : count;
            }
            target[offset + count++] = (byte) octet;
        }
        return count;
    }

    @Override
    public final void close() throws IOException {
        encoded.close();
    }
}
