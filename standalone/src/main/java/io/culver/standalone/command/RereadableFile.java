package io.culver.standalone.command;

import io.culver.transfer.grpc.AccountMoves;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that can be read more than once. What comes from a pipe is copied first. */
record RereadableFile(Path path, boolean isCopy) implements AccountMoves.Opener, AutoCloseable {
    static RereadableFile of(Path file) throws IOException {
        if (!file.equals(StandardStreams.DASH) && Files.isRegularFile(file)) {
            return new RereadableFile(file, false);
        }
        try (InputStream in = StandardStreams.open(file)) {
            var copy = new RereadableFile(Files.createTempFile("culver-", ".pack"), true);
            try (OutputStream out =
                    Files.newOutputStream(copy.path)) { // only its owner can read it
                in.transferTo(out);
            } catch (IOException e) {
                copy.close();
                throw e;
            }
            return copy;
        }
    }

    @Override
    public InputStream open() throws IOException {
        return Files.newInputStream(path);
    }

    @Override
    public void close() throws IOException {
        if (isCopy) {
            Files.delete(path);
        }
    }
}
