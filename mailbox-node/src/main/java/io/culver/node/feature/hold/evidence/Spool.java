package io.culver.node.feature.hold.evidence;

import io.culver.file.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Octets that wait on the node's disk. Their file has no name, so a crash leaves nothing. */
final class Spool implements AutoCloseable {
    private static final int PIECE_OCTETS = 64 << 10;

    private final FileChannel file;
    private final OutputStream buffer;

    Spool(Path directory) throws IOException {
        file = PrivateFiles.openUnnamed(directory);
        buffer = new BufferedOutputStream(Channels.newOutputStream(file), PIECE_OCTETS);
    }

    void add(byte[] octets) {
        try {
            buffer.write(octets);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Passes on all that was added. */
    void writeTo(Consumer<byte[]> out) {
        try {
            buffer.flush();
            InputStream in = Channels.newInputStream(file.position(0));
            while (file.position() < file.size()) {
                out.accept(in.readNBytes(PIECE_OCTETS));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
