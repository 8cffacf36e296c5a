package io.culver.imap.base.fetch;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.FetchItem.Message;
import io.culver.imap.wire.ResponseWriter;
import io.culver.mime.DecodedPart;
import io.culver.mime.TransferEncoding;
import io.culver.model.Span;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends a range of a decoded part as a literal. That begins with its size, and its form depends on
 * whether it has NUL. So the range is decoded first, and kept in memory. Only if it is large, and
 * the client is slow or memory is short, is it decoded again as it is sent. RFC 3516 §4.3
 */
final class DecodedRange {
    private static final int PIECE = 16 * 1024;

    /** More than is decoded from the last known place to the beginning of a range. */
    private static final int LEAD = 16 * 1024;

    private final Message message;
    private final DecodedPart part;
    private final Span body;
    private final Span requested;
    private final TransferClient client = TransferClient.current();
    private final Deque<byte[]> kept = new ArrayDeque<>();
    private final Lease lease = client.leaseForSpeed();
    private long encodedOctets;
    private long length;
    private boolean hasNul;

    DecodedRange(Message message, TransferEncoding encoding, Span body, Span requested) {
        this.message = message;
        this.body = body;
        this.requested = requested;
        part = message.decoded(encoding, body);
    }

    long sizeOfPart() {
        return part.size(this::open);
    }

    void write(ResponseWriter out) {
        try {
            decode();
            message.countUnsent(Math.max(0, encodedOctets - 4 * length - 2 * LEAD));
            if (length == 0) {
                out.atom("\"\"");
                return;
            }
            var _ = hasNul ? out.literal8(length) : out.literal(length);
            writeRest(writeKept(out), out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            free();
        }
    }

    /** No encoding makes a part shorter. */
    private long mostOctets() {
        return Math.min(requested.length(), body.length());
    }

    private void decode() throws IOException {
        boolean isKept =
                mostOctets() <= FrontendLimits.BUFFERED_MESSAGE || lease.hold(mostOctets());
        try (InputStream in = part.open(this::open, requested.offset())) {
            for (byte[] piece = next(in, requested.length());
                    piece.length > 0;
                    piece = next(in, requested.length() - length)) {
                length += piece.length;
                hasNul = hasNul || hasNul(piece);
                if (isKept) {
                    kept.add(piece);
                }
            }
        }
    }

    private static byte[] next(InputStream in, long left) throws IOException {
        return in.readNBytes((int) Math.min(PIECE, left));
    }

    private static boolean hasNul(byte[] piece) {
        for (byte octet : piece) {
            if (octet == 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of octets that were sent. */
    private long writeKept(ResponseWriter out) {
        Runnable whenSlow = lease.isEmpty() ? () -> {} : this::free;
        long sent = 0;
        while (!kept.isEmpty()) {
            byte[] piece = kept.remove();
            client.write(() -> out.octets(piece), whenSlow);
            sent += piece.length;
        }
        return sent;
    }

    private void writeRest(long sent, ResponseWriter out) throws IOException {
        if (sent == length) {
            return;
        }
        try (InputStream in = part.open(this::open, requested.offset() + sent)) {
            for (long left = length - sent; left > 0; ) {
                byte[] piece = next(in, left);
                if (piece.length == 0) {
                    throw new EOFException("the part has become shorter");
                }
                out.octets(piece);
                left -= piece.length;
            }
        }
    }

    private void free() {
        kept.clear();
        lease.close();
    }

    /** A small body may have come with its batch, so it is requested as the batch has it. */
    private InputStream open(Span rest) {
        boolean mayBeHere =
                requested.offset() == 0 && body.length() <= FrontendLimits.BUFFERED_MESSAGE;
        long expected = mayBeHere ? body.length() : mostOctets() * 3 / 2 + LEAD;
        return new SpanInputStream(message, rest, expected, count -> encodedOctets += count);
    }
}
