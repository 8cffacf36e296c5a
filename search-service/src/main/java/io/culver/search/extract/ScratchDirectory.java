package io.culver.search.extract;

import io.culver.file.PrivateFiles;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The temporary directory of one worker, readable by this user only. */
record ScratchDirectory(Path path) implements Closeable {
    static ScratchDirectory create(Path root) throws IOException {
        PrivateFiles.createDirectories(root);
        return new ScratchDirectory(Files.createTempDirectory(root.toAbsolutePath(), "worker-"));
    }

    /** The size of its files, which may come and go meanwhile. */
    long octets() {
        return octets(path.toFile());
    }

    private static long octets(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Stream.of(inside).mapToLong(ScratchDirectory::octets).sum();
    }

    /** Deletes the directory and its files. */
    @Override
    public void close() throws IOException {
        delete(path);
    }

    /** Deletes a directory with everything in it, if it exists. */
    static void delete(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        List<Path> inside;
        try (Stream<Path> files = Files.walk(root)) {
            inside = files.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : inside) {
            Files.deleteIfExists(file);
        }
    }
}
