package io.culver.model.email;

import io.culver.model.Span;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.function.Function;
import java.util.function.IntFunction;

/** A stream that gets its pieces as they are read. An empty piece ends it. */
public final class Piecewise extends InputStream {
    private final IntFunction<byte[]> pieces;
    private ByteArrayInputStream piece = new ByteArrayInputStream(new byte[0]);
    private int next;
    private boolean hasEnded;

    /** Calls the function with 0, 1, 2 and so on. */
    public Piecewise(IntFunction<byte[]> pieces) {
        this.pieces = pieces;
    }

    private ByteArrayInputStream filled() {
        if (piece.available() == 0 && !hasEnded) {
            piece = new ByteArrayInputStream(pieces.apply(next++));
            hasEnded = piece.available() == 0;
        }
        return piece;
    }

    @Override
    public int read() {
        return filled().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        return length == 0 ? 0 : filled().read(target, offset, length);
    }

    /** Reads a span in pieces of this size. */
    public static InputStream of(Span span, int size, Function<Span, byte[]> reader) {
        return new Piecewise(index -> {
            long from = span.offset() + (long) index * size;
            return from < span.end()
                    ? reader.apply(new Span(from, Math.min(size, span.end() - from)))
                    : new byte[0];
        });
    }
}
