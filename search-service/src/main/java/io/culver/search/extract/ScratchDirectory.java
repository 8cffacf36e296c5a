package io.culver.search.extract;

import io.culver.file.PrivateFiles;
import io.culver.search.limits.SearchLimits;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The temporary directory of one worker, readable by this user only.
 *
 * @param limit how many octets its files may have
 */
record ScratchDirectory(Path path, boolean isInMemory, long limit) implements Closeable {
    static ScratchDirectory create(WorkerSettings settings) throws IOException {
        Optional<Path> memory = settings.requiredMemory();
        if (memory.isEmpty()) {
            Path root = PrivateFiles.createDirectories(settings.directory()).toAbsolutePath();
            Path path = Files.createTempDirectory(root, "worker-");
            return new ScratchDirectory(path, false, SearchLimits.WORKER_DISK.octets());
        }
        // Below the volume's size, so that a document that fills it alone is not tried for ever.
        long room = Files.getFileStore(memory.get()).getTotalSpace() / 8 * 7;
        long limit = SearchLimits.WORKER_FILES_IN_MEMORY.octets();
        Path path = Files.createTempDirectory(memory.get().toAbsolutePath(), prefix(settings));
        return new ScratchDirectory(path, true, room == 0 ? limit : Math.min(limit, room));
    }

    /** The same after a restart, and different for each service of the machine. */
    private static String prefix(WorkerSettings settings) {
        byte[] own =
                settings.directory().toAbsolutePath().toString().getBytes(StandardCharsets.UTF_8);
        return "culver-" + UUID.nameUUIDFromBytes(own) + "-";
    }

    /** Deletes what the workers of an earlier process have left. */
    static void clear(WorkerSettings settings) throws IOException {
        delete(settings.directory());
        Optional<Path> memory =
                settings.memory().map(WorkerSettings.Memory::directory).filter(Files::isDirectory);
        if (memory.isEmpty()) {
            return;
        }
        try (var left = Files.newDirectoryStream(memory.get(), prefix(settings) + "*")) {
            for (Path directory : left) {
                if (isOwn(directory)) {
                    delete(directory);
                }
            }
        }
    }

    /** Another user could put links into theirs while it is being deleted. */
    private static boolean isOwn(Path directory) throws IOException {
        Path probe = Files.createTempFile(directory.getParent(), "culver-", "");
        try {
            return Files.getOwner(probe)
                    .equals(Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS));
        } finally {
            Files.delete(probe);
        }
    }

    boolean isTooLarge() {
        return octets() > limit;
    }

    /** The size of its files, which may come and go meanwhile. */
    private long octets() {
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
    private static void delete(Path root) throws IOException {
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
