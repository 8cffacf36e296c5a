package io.culver.transfer.mailfile;

import io.culver.mime.OctetScan;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** A buffered stream whose next octets can be examined before they are read. */
final class Lookahead {
    /** Longer lines are returned in pieces, which bounds the memory for any input. */
    static final int LINE_MAX = 1 << 16;

    private static final int BUFFER = 4 * LINE_MAX;

    private final InputStream in;
    private byte[] octets;
    private int at;
    private int limit;
    private long offset;
    private boolean isAtEnd;

    /** Why the stream has ended early; null if it has not. */
    private @Nullable IOException failure;

    Lookahead(InputStream in) {
        this.in = in;
        this.octets = new byte[BUFFER];
    }

    Lookahead(byte[] all) {
        this.in = InputStream.nullInputStream();
        this.octets = all;
        this.limit = all.length;
        this.isAtEnd = true;
    }

    /**
     * Whether an octet follows. A failure of the stream is thrown here, after all octets before it.
     */
    boolean hasMore() throws IOException {
        if (available(1) == 0 && failure != null) {
            throw failure;
        }
        return at < limit;
    }

    /** How many octets have been read or skipped. */
    long offset() {
        return offset;
    }

    /** Buffers up to {@code wanted} octets, and returns their number: fewer only at the end. */
    int available(int wanted) {
        if (wanted > limit - at && !isAtEnd) {
            fill(wanted);
        }
        return Math.min(wanted, limit - at);
    }

    private void fill(int wanted) {
        boolean fits = wanted <= octets.length && octets.length <= wanted + 2 * BUFFER;
        byte[] target = fits ? octets : new byte[wanted + BUFFER];
        System.arraycopy(octets, at, target, 0, limit - at);
        octets = target;
        limit -= at;
        at = 0;
        try {
            while (limit < octets.length && !isAtEnd) {
                int read = in.read(octets, limit, octets.length - limit);
                isAtEnd = read < 0;
                limit += Math.max(read, 0);
            }
        } catch (IOException e) {
            failure = e;
            isAtEnd = true;
        }
    }

    /** An octet at a distance from the current position. It must be {@link #available}. */
    byte peek(int ahead) {
        return octets[at + ahead];
    }

    /**
     * The distance to the end of the line that begins {@code ahead} of the current position, its LF
     * included, but at most {@link #LINE_MAX} further. Returns {@code ahead} at the end of the
     * stream.
     */
    int lineEnd(int ahead) {
        int length = available(ahead + LINE_MAX);
        int feed = OctetScan.find(octets, at + ahead, at + length, '\n') - at;
        return feed < length ? feed + 1 : Math.max(length, ahead);
    }

    boolean startsWith(int ahead, String text) {
        if (available(ahead + text.length()) < ahead + text.length()) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (peek(ahead + i) != (byte) text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    boolean isEmptyLine(int ahead) {
        return startsWith(ahead, "\n") || startsWith(ahead, "\r\n");
    }

    /** Copies octets between two distances without reading them. */
    byte[] copy(int from, int to) {
        byte[] copy = new byte[to - from];
        System.arraycopy(octets, at + from, copy, 0, copy.length);
        return copy;
    }

    void read(int count, OutputStream to) throws IOException {
        to.write(octets, at, count);
        skip(count);
    }

    void skip(int count) {
        at += count;
        offset += count;
    }
}
