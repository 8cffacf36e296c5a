package io.culver.search.index;

import java.io.EOFException;
import java.io.IOException;
import org.apache.lucene.store.DataInput;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.util.BitUtil;

/**
 * An encrypted file of an index, or a slice of it. Only its buffer has plain octets.
 *
 * <p>A search decompresses whole dictionaries, a few octets at a time. With Lucene's {@code
 * BufferedIndexInput}, the checks of its {@code ByteBuffer} then cost nearly as much as the cipher.
 * So this class reads from an array.
 */
final class DecryptingInput extends IndexInput {
    private static final byte[] NOTHING = {};

    /** Decrypts the next octets of an input, whose first has this position in the plain file. */
    interface Decryption {
        void read(long position, DataInput from, byte[] into, int offset, int count)
                throws IOException;
    }

    private final Decryption decryption;
    private final int skipped;
    private final long start;
    private final long length;
    private final int bufferSize;
    private IndexInput stored;

    /** Is made at the first read, as many clones read nothing. */
    private byte[] buffer = NOTHING;

    /** The position of the buffer's first octet. */
    private long buffered;

    private int next;
    private int end;

    /**
     * @param skipped the octets of {@code stored} before the content
     * @param start the position of the content in the plain file
     */
    DecryptingInput(
            IndexInput stored, int skipped, long start, int bufferSize, Decryption decryption) {
        super(stored.toString());
        this.stored = stored;
        this.skipped = skipped;
        this.start = start;
        this.length = stored.length() - skipped;
        this.bufferSize = (int) Math.min(bufferSize, length);
        this.decryption = decryption;
    }

    @Override
    public byte readByte() throws IOException {
        if (next == end) {
            fill(getFilePointer());
        }
        return buffer[next++];
    }

    @Override
    public short readShort() throws IOException {
        return has(Short.BYTES)
                ? (short) BitUtil.VH_LE_SHORT.get(buffer, take(Short.BYTES))
                : super.readShort();
    }

    @Override
    public int readInt() throws IOException {
        return has(Integer.BYTES)
                ? (int) BitUtil.VH_LE_INT.get(buffer, take(Integer.BYTES))
                : super.readInt();
    }

    @Override
    public long readLong() throws IOException {
        return has(Long.BYTES)
                ? (long) BitUtil.VH_LE_LONG.get(buffer, take(Long.BYTES))
                : super.readLong();
    }

    @Override
    public void readBytes(byte[] into, int offset, int count) throws IOException {
        if (has(count)) {
            System.arraycopy(buffer, take(count), into, offset, count);
        } else {
            readBeyondBuffer(into, offset, count);
        }
    }

    private void readBeyondBuffer(byte[] into, int offset, int count) throws IOException {
        int first = end - next;
        int rest = count - first;
        long at = buffered + end;
        if (rest > length - at) {
            throw new EOFException("read past the end of " + this);
        }
        System.arraycopy(buffer, next, into, offset, first);
        if (rest < bufferSize) {
            fill(at);
            System.arraycopy(buffer, take(rest), into, offset + first, rest);
        } else {
            decrypt(at, into, offset + first, rest);
            emptyAt(at + rest);
        }
    }

    private boolean has(int count) {
        return count <= end - next;
    }

    /** Consumes octets of the buffer, and returns the index of the first. */
    private int take(int count) {
        next += count;
        return next - count;
    }

    private void fill(long from) throws IOException {
        if (from >= length) {
            throw new EOFException("read past the end of " + this);
        }
        if (buffer.length == 0) {
            buffer = new byte[bufferSize];
        }
        emptyAt(from);
        int count = (int) Math.min(bufferSize, length - from);
        decrypt(from, buffer, 0, count);
        end = count;
    }

    private void decrypt(long from, byte[] into, int offset, int count) throws IOException {
        stored.seek(skipped + from);
        decryption.read(start + from, stored, into, offset, count);
    }

    private void emptyAt(long position) {
        buffered = position;
        next = 0;
        end = 0;
    }

    @Override
    public void seek(long position) throws IOException {
        if (position < 0 || position > length) {
            throw new EOFException("seek past the end of " + this);
        }
        long back = buffered - position;
        if (end > 0 && back > 0 && back < bufferSize / 16) {
            // A reader that steps backwards would otherwise fill the buffer at each step.
            fill(Math.max(0, position - bufferSize / 2));
        }
        if (position >= buffered && position <= buffered + end) {
            next = (int) (position - buffered);
        } else {
            emptyAt(position);
        }
    }

    @Override
    public long getFilePointer() {
        return buffered + next;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void prefetch(long offset, long count) throws IOException {
        stored.prefetch(skipped + offset, count);
    }

    @Override
    public IndexInput slice(String description, long offset, long count) throws IOException {
        if (offset < 0) {
            throw new IllegalArgumentException("slice before the beginning of " + this);
        }
        IndexInput part = stored.slice(description, skipped + offset, count);
        return new DecryptingInput(part, 0, start + offset, bufferSize, decryption);
    }

    @Override
    public DecryptingInput clone() {
        var clone = (DecryptingInput) super.clone();
        clone.stored = stored.clone();
        clone.buffer = NOTHING;
        clone.emptyAt(getFilePointer());
        return clone;
    }

    @Override
    public void close() throws IOException {
        stored.close();
    }
}
