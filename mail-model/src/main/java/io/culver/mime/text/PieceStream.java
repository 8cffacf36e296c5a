package io.culver.mime.text;

import io.culver.model.Octets;
import io.culver.model.Span;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Function;

/** A range of a stored message as a stream, which is read piece by piece. */
public final class PieceStream extends InputStream {
    private final long pieceOctets;
    private final Function<Span, Octets> pieces;
    private final long end;
    private long position;
    private ByteBuffer piece = ByteBuffer.allocate(0);

    public PieceStream(Span span, long pieceOctets, Function<Span, Octets> pieces) {
        this.pieceOctets = pieceOctets;
        this.pieces = pieces;
        this.position = span.offset();
        this.end = span.end();
    }

    @Override
    public int read() {
        return hasMore() ? piece.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int count = Math.min(length, piece.remaining());
        piece.get(target, offset, count);
        return count;
    }

    private boolean hasMore() {
        if (!piece.hasRemaining() && position < end) {
            long length = Math.min(end - position, pieceOctets);
            Octets read = pieces.apply(new Span(position, length));
            position = read.size() < length ? end : position + length;
            piece = read.asReadOnlyBuffer();
        }
        return piece.hasRemaining();
    }
}
