package io.culver.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Makes files survive a power cut. A file's content is durable once the file is synced, its name
 * once its directory is.
 */
public final class DurableFiles {
    private DurableFiles() {}

    /** Waits until the content of a file, or the names in a directory, are on the disk. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        } catch (IOException e) {
            if (!Files.isDirectory(path) || !isImpossible(e)) {
                throw e;
            }
        }
    }

    /**
     * Some file systems, such as Windows shares, cannot sync a directory; nor can a user who may
     * not list it. Java has only the error's text, in the machine's language. So it is compared
     * with that for a device, which cannot be synced either.
     */
    private static boolean isImpossible(IOException failure) {
        String error = String.valueOf(failure.getMessage());
        // A zip file does not find a directory that is opened as a file.
        if (failure instanceof AccessDeniedException
                || failure instanceof NoSuchFileException
                || error.endsWith("not supported")) {
            return true;
        }
        try (FileChannel device = FileChannel.open(Path.of("/dev/null"))) {
            device.force(true);
            return false;
        } catch (IOException e) {
            return error.equals(e.getMessage()) && !(e instanceof FileSystemException);
        }
    }

    /**
     * Gives a finished file or directory its final name in the same directory, atomically and
     * durably. Replaces a file of that name. The files in a directory must be synced already.
     */
    public static void rename(Path finished, Path target) throws IOException {
        sync(finished);
        Files.move(
                finished,
                target,
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        syncName(target);
    }

    /** Waits until the creation, renaming or deletion of this file is on the disk. */
    public static void syncName(Path file) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null) {
            sync(directory);
        }
    }
}
