package io.culver.node.feature.hold.evidence;

import io.culver.file.TemporaryFile;
import io.culver.model.UncheckedIo;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Octets that wait on the node's disk. Their file has no name, so a crash leaves nothing. */
final class Spool implements AutoCloseable {
    private static final int PIECE_OCTETS = 64 << 10;

    private final TemporaryFile file;
    private final OutputStream buffer;

    Spool(Path directory) throws IOException {
        file = TemporaryFile.in(directory, true);
        buffer = new BufferedOutputStream(file, PIECE_OCTETS);
    }

    void add(byte[] octets) {
        UncheckedIo.run(() -> buffer.write(octets));
    }

    /** Passes on all that was added. */
    void writeTo(Consumer<byte[]> out) {
        try {
            buffer.flush();
            InputStream in = file.from(0);
            for (long at = 0; at < file.size(); at += PIECE_OCTETS) {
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
