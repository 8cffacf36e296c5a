package io.culver.transfer.mailfile.tree;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Reads a file, and fails if another program changes it meanwhile. A file that grows is read to its
 * end first, because its older part is most likely intact.
 */
final class Unchanged extends BlockStream {
    private final Path path;
    private final BasicFileAttributes opened;
    private final InputStream in;
    private long octets;

    private Unchanged(Path path, BasicFileAttributes opened, InputStream in) {
        super(in);
        this.path = path;
        this.opened = opened;
        this.in = in;
    }

    static InputStream open(Path path) throws IOException {
        var attributes = Files.readAttributes(path, BasicFileAttributes.class);
        return new Unchanged(path, attributes, Files.newInputStream(path));
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int read = in.read(buffer, offset, length);
        octets += Math.max(read, 0);
        if (read < 0 ? octets != opened.size() : isRewritten()) {
            throw new Faults.Changed();
        }
        return read;
    }

    private boolean isRewritten() throws IOException {
        try {
            var now = Files.readAttributes(path, BasicFileAttributes.class);
            return now.size() < opened.size()
                    || (now.size() == opened.size()
                            && !now.lastModifiedTime().equals(opened.lastModifiedTime()));
        } catch (NoSuchFileException renamed) {
            return false; // the open file is still the same
        }
    }
}
