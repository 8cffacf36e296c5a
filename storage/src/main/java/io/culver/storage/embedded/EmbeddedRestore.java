package io.culver.storage.embedded;

import io.culver.file.DurableFiles;
import io.culver.file.FileOwner;
import io.culver.file.PrivateFiles;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes a copy of a backup the store of a data directory. The copy gets the store's name last, so
 * an interrupted restore leaves no store, and can be repeated.
 */
public record EmbeddedRestore(Path backup, Path store) {
    /** Fails unless the copy can become the store. */
    public void requireRoom() throws IOException {
        if (Files.exists(store)) {
            throw new UnusableStoreException(
                    store
                            + " exists: stop Culver, and rename that directory, for example to former-store");
        }
        FileOwner owner = FileOwner.of(store);
        if (FileOwner.isProcessOfRoot() && !owner.isRoot()) {
            throw new UnusableStoreException(
                    "%s must belong to the user %s: run this as that user"
                            .formatted(store, owner.user()));
        }
    }

    /**
     * Copies the backup, which must have passed a {@link BackupCheck}.
     *
     * @param change gets the directory of the copy, before that is the store
     */
    public void run(Consumer<Path> change) throws IOException {
        Path part = store.resolveSibling(store.getFileName() + ".part");
        try {
            PrivateFiles.deleteDirectory(part);
            copy(backup.toRealPath(), part);
            change.accept(part);
            DurableFiles.rename(part, store);
        } finally {
            PrivateFiles.deleteDirectory(part);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    PrivateFiles.createDirectories(copy);
                } else {
                    // Not with the permissions of the backup, which may be read-only.
                    try (InputStream octets = Files.newInputStream(file)) {
                        Files.copy(octets, copy);
                    }
                    DurableFiles.sync(copy);
                    DurableFiles.syncName(copy);
                }
            }
        }
    }
}
