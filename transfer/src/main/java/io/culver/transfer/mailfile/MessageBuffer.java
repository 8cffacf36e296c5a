package io.culver.transfer.mailfile;

import io.culver.file.TemporaryFile;
import io.culver.mime.OctetScan;
import io.culver.model.Octets;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects one message at a time, whose size is not known beforehand. Most of a large message waits
 * in a temporary file, so that the heap holds only its final copy. Beyond {@link
 * MailSource#MAX_MESSAGE}, octets are only counted.
 */
final class MessageBuffer extends OutputStream {
    /** Few servers accept larger mail. */
    static final int IN_MEMORY = 32 << 20;

    private static final int PIECE = 1 << 16;

    private byte[] head = new byte[PIECE];
    private final byte[] piece = new byte[PIECE];

    /** What follows the first {@link #IN_MEMORY} octets; null until needed. */
    private @Nullable TemporaryFile rest;

    /** How many octets at the end are still in {@link #piece}, not in {@link #rest}. */
    private int unwritten;

    private long size;

    long size() {
        return size;
    }

    /** Why a message of the buffer's size cannot be imported; empty if it can. */
    Optional<String> fault() {
        return isTooLarge()
                ? Optional.of(
                        "message is larger than " + MailSource.MAX_MESSAGE.octets() + " octets")
                : Optional.empty();
    }

    private boolean isTooLarge() {
        return size > MailSource.MAX_MESSAGE.octets();
    }

    /** Appends the stream until it ends, or the message is too large. */
    void readFrom(InputStream in) throws IOException {
        byte[] next = new byte[1 << 13];
        for (int read = in.read(next); read >= 0 && !isTooLarge(); read = in.read(next)) {
            write(next, 0, read);
        }
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] octets, int offset, int length) throws IOException {
        int kept = Math.clamp(IN_MEMORY - size, 0, length);
        if (kept > 0) {
            if (size + kept > head.length) {
                head = Arrays.copyOf(head, (int) Math.min(IN_MEMORY, 2 * (size + kept)));
            }
            System.arraycopy(octets, offset, head, (int) size, kept);
        }
        size += length;
        for (int at = kept; at < length && !isTooLarge(); ) {
            int count = Math.min(length - at, PIECE - unwritten);
            System.arraycopy(octets, offset + at, piece, unwritten, count);
            unwritten += count;
            at += count;
            if (unwritten == PIECE) {
                writePiece();
            }
        }
    }

    private void writePiece() throws IOException {
        try {
            TemporaryFile file = rest == null ? TemporaryFile.encrypted() : rest;
            rest = file;
            file.write(piece, 0, unwritten);
            unwritten = 0;
        } catch (IOException e) {
            String directory = System.getProperty("java.io.tmpdir");
            throw new IOException("a large message needs space in " + directory + ": " + e, e);
        }
    }

    /** The first octets, at most {@code count}. */
    byte[] beginning(int count) {
        return Arrays.copyOf(head, (int) Math.min(Math.min(count, IN_MEMORY), size));
    }

    /** A range of the octets as they are. */
    Octets exact(long from, long to) throws IOException {
        var octets = ByteBuffer.allocate((int) (to - from));
        scan(from, to, (part, begin, end) -> octets.put(part, begin, end - begin));
        return Octets.wrap(octets.array());
    }

    /** A range of the octets with a CR before each bare LF. RFC 5322 §2.1 */
    Octets withCrLf(long from, long to) throws IOException {
        var counting = new CrLf(null);
        scan(from, to, counting);
        if (counting.length == to - from) {
            return exact(from, to);
        }
        byte[] octets = new byte[counting.length];
        scan(from, to, new CrLf(octets));
        return Octets.wrap(octets);
    }

    private void scan(long from, long to, Pieces pieces) throws IOException {
        if (from < IN_MEMORY) {
            pieces.accept(head, (int) from, (int) Math.min(to, IN_MEMORY));
        }
        if (unwritten > 0) {
            writePiece();
        }
        for (long at = Math.max(from, IN_MEMORY); at < to; ) {
            var into = ByteBuffer.wrap(piece, 0, (int) Math.min(PIECE, to - at));
            int read = rest == null ? -1 : rest.read(into, at - IN_MEMORY);
            if (read < 0) {
                throw new EOFException();
            }
            pieces.accept(piece, 0, read);
            at += read;
        }
    }

    /** Empties the buffer, which can then be used again. */
    @Override
    public void close() throws IOException {
        head = head.length > 16 * PIECE ? new byte[PIECE] : head;
        size = 0;
        unwritten = 0;
        TemporaryFile file = rest;
        rest = null;
        if (file != null) {
            file.close();
        }
    }

    private interface Pieces {
        void accept(byte[] octets, int from, int to);
    }

    /** Converts line ends; without a target, it only counts. */
    private static final class CrLf implements Pieces {
        private final byte @Nullable [] target;
        private int length;
        private byte last;

        CrLf(byte @Nullable [] target) {
            this.target = target;
        }

        @Override
        public void accept(byte[] octets, int from, int to) {
            int begin = from;
            for (int i = feed(octets, from, to); i < to; i = feed(octets, i + 1, to)) {
                if ((i > from ? octets[i - 1] : last) != '\r') {
                    copy(octets, begin, i);
                    begin = i;
                    if (target != null) {
                        target[length] = '\r';
                    }
                    length++;
                }
            }
            copy(octets, begin, to);
            last = to > from ? octets[to - 1] : last;
        }

        private static int feed(byte[] octets, int from, int to) {
            return OctetScan.find(octets, from, to, '\n');
        }

        private void copy(byte[] octets, int from, int to) {
            if (target != null) {
                System.arraycopy(octets, from, target, length, to - from);
            }
            length += to - from;
        }
    }
}
