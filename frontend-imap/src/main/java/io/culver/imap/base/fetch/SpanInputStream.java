package io.culver.imap.base.fetch;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.FetchItem.Message;
import io.culver.model.Span;
import io.culver.runtime.memory.TransferClient;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;

/**
 * A range of a message's octets as a stream. The octets are requested in blocks, as the stream is
 * read.
 */
final class SpanInputStream extends InputStream {

    /** The maximum number of octets to request at a time. */
    private static final long WINDOW = 256 * 1024;

    private final Message message;
    private final LongConsumer onRead;
    private final Deque<byte[]> pieces = new ArrayDeque<>();
    private final byte[] single = new byte[1];
    private Span rest;
    private int at;

    private long window;

    /**
     * @param expected about how many octets will be read
     * @param onRead gets the number of those that were
     */
    SpanInputStream(Message message, Span span, long expected, LongConsumer onRead) {
        this.onRead = onRead;
        window = Math.min(expected, WINDOW);
        this.message = message;
        this.rest = span;
    }

    @Override
    public int read() {
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        if (length == 0) {
            return 0;
        }
        if (pieces.isEmpty() && rest.length() > 0) {
            readWindow();
        }
        byte[] piece = pieces.peek();
        if (piece == null) {
            return -1;
        }
        int count = Math.min(length, piece.length - at);
        System.arraycopy(piece, at, target, offset, count);
        at += count;
        onRead.accept(count);
        if (at == piece.length) {
            pieces.remove();
            at = 0;
        }
        return count;
    }

    private void readWindow() {
        long length = Math.min(window, rest.length());
        window =
                Math.min(
                        2 * window,
                        TransferClient.current().isSlow() ? FrontendLimits.READ_PIECE : WINDOW);
        message.read(
                new Span(rest.offset(), length),
                piece -> {
                    if (piece.length > 0) {
                        pieces.add(piece);
                    }
                });
        rest = new Span(rest.offset() + length, rest.length() - length);
    }
}
