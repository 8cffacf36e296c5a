package io.culver.transfer.mailfile.tree;

import io.culver.file.TemporaryFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.commons.io.input.BoundedInputStream;

/** Copies files of a sequential archive to a temporary file, to read them later, one at a time. */
final class KeptFiles implements FileTree.Visitor, Closeable {
    private final Set<String> paths;
    private final TemporaryFile copies;
    private final Map<String, FileTree.Content> contents = new HashMap<>();

    KeptFiles(Set<String> paths) throws IOException {
        this.paths = paths;
        this.copies = TemporaryFile.encrypted();
    }

    Map<String, FileTree.Content> contents() {
        return contents;
    }

    @Override
    public void entry(FileTree.Entry entry, FileTree.Content content) throws IOException {
        if (paths.contains(entry.path())) {
            long begin = copies.size();
            try (InputStream in = content.open()) {
                long length = in.transferTo(copies);
                contents.put(entry.path(), () -> open(begin, length));
            }
        }
    }

    private InputStream open(long begin, long length) throws IOException {
        return BoundedInputStream.builder()
                .setInputStream(copies.from(begin))
                .setMaxCount(length)
                .setPropagateClose(false)
                .get();
    }

    /** The file is then missing from {@link #contents}. */
    @Override
    public void fault(String where, String reason) {}

    @Override
    public void close() throws IOException {
        copies.close();
    }
}
