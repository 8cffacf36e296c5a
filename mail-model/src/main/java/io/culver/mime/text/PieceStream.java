package io.culver.mime.text;

import io.culver.model.Octets;
import io.culver.model.Span;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** Ranges of a stored message as a stream, which is read piece by piece. */
public final class PieceStream extends InputStream {
    /** Enough that a call costs little beside its octets. */
    private static final int PIECE_OCTETS = 1 << 20;

    private final Deque<Span> spans;
    private final Function<Span, Octets> pieces;

    /** The offset after {@link #piece}. */
    private long position;

    private ByteBuffer piece = ByteBuffer.allocate(0);

    private PieceStream(List<Span> spans, long position, Function<Span, Octets> pieces) {
        this.spans = new ArrayDeque<>(spans);
        this.pieces = pieces;
        this.position = position;
    }

    /**
     * A stream of one range.
     *
     * @param pieces returns a range of the message; its failures are passed on
     */
    public static PieceStream of(Span span, Function<Span, Octets> pieces) {
        return new PieceStream(List.of(span), span.offset(), pieces);
    }

    /**
     * A stream of the message, which like a {@link SparseMessage} has only these ascending ranges.
     */
    public static PieceStream ofMessage(List<Span> spans, Function<Span, Octets> pieces) {
        return new PieceStream(spans, 0, pieces);
    }

    @Override
    public long skip(long count) {
        int held = Math.clamp(count, 0, piece.remaining());
        piece.position(piece.position() + held);
        position += Math.max(count, 0) - held;
        return Math.max(count, 0);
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
        if (piece.hasRemaining()) {
            return true;
        }
        while (!spans.isEmpty() && spans.getFirst().end() <= position) {
            spans.removeFirst();
        }
        if (spans.isEmpty() || spans.getFirst().offset() > position) {
            return false;
        }
        long length = Math.min(spans.getFirst().end() - position, PIECE_OCTETS);
        Octets read = pieces.apply(new Span(position, length));
        if (read.size() < length) {
            spans.clear(); // the message has ended
        }
        position += read.size();
        piece = read.asReadOnlyBuffer();
        return piece.hasRemaining();
    }
}
