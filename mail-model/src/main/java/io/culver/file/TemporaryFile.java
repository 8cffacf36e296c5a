package io.culver.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Mail that waits on the disk, in a file without a name. One thread appends; then any number may
 * read. Closing frees the space, and so does the end of the process. ADR 0137
 */
public final class TemporaryFile extends OutputStream {
    private static final int PIECE = 1 << 16;

    private final FileChannel file;
    private final Optional<KeyStream> keys;
    private long size;

    private TemporaryFile(FileChannel file, Optional<KeyStream> keys) {
        this.file = file;
        this.keys = keys;
    }

    /**
     * Creates an empty file.
     *
     * @param isEncrypted with a key that only this object has
     */
    public static TemporaryFile in(Path directory, boolean isEncrypted) throws IOException {
        Optional<KeyStream> keys = isEncrypted ? Optional.of(new KeyStream()) : Optional.empty();
        return new TemporaryFile(PrivateFiles.openUnnamed(directory), keys);
    }

    /** In the system's temporary directory, for rare cases that need not ask for the store. */
    public static TemporaryFile encrypted() throws IOException {
        return in(Path.of(System.getProperty("java.io.tmpdir")), true);
    }

    public long size() {
        return size;
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    /** No place is written twice, also after a failure: that would repeat the key stream. */
    @Override
    public void write(byte[] octets, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, octets.length);
        for (int done = 0; done < length; ) {
            ByteBuffer piece =
                    ByteBuffer.wrap(octets, offset + done, Math.min(PIECE, length - done));
            if (keys.isPresent()) {
                ByteBuffer encrypted = ByteBuffer.allocate(piece.remaining());
                keys.get().apply(size, piece, encrypted);
                piece = encrypted.flip();
            }
            int count = file.write(piece, size);
            size += count;
            done += count;
        }
    }

    /** As {@link FileChannel#read(ByteBuffer, long)}. */
    public int read(ByteBuffer into, long position) throws IOException {
        if (keys.isEmpty()) {
            return file.read(into, position);
        }
        ByteBuffer encrypted = ByteBuffer.allocate(Math.min(PIECE, into.remaining()));
        int count = file.read(encrypted, position);
        keys.get().apply(position, encrypted.flip(), into);
        return count;
    }

    /** Reads from this position. Closing the stream leaves the file open. */
    public InputStream from(long position) throws IOException {
        return Channels.newInputStream(reader().position(position));
    }

    /** Reads with a position of its own. Closing the channel leaves the file open. */
    public SeekableByteChannel reader() {
        return new Reader();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private final class Reader implements SeekableByteChannel {
        private long position;

        @Override
        public int read(ByteBuffer into) throws IOException {
            int count = TemporaryFile.this.read(into, position);
            position += Math.max(count, 0);
            return count;
        }

        @Override
        public long position() {
            return position;
        }

        @Override
        public SeekableByteChannel position(long next) {
            position = next;
            return this;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public int write(ByteBuffer octets) {
            throw new NonWritableChannelException();
        }

        @Override
        public SeekableByteChannel truncate(long rest) {
            throw new NonWritableChannelException();
        }

        @Override
        public boolean isOpen() {
            return file.isOpen();
        }

        @Override
        public void close() {}
    }
}
