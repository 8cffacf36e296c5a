package io.culver.transfer.mailfile;

import io.culver.model.UncheckedIo;
import io.culver.runtime.Parallel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Syncs or reads files side by side: a file system serves concurrent syncs by one commit. */
final class ManyFiles {
    private static final int THREADS = 32;

    private ManyFiles() {}

    interface Action {
        void accept(Path file) throws IOException;
    }

    /** Returns when the action has ended for all files. Its first failure ends the work. */
    static void forEach(List<Path> files, Action action) throws IOException {
        try (ExecutorService pool = Executors.newFixedThreadPool(THREADS)) {
            Parallel.forEach(pool, THREADS, files, file -> runUnchecked(action, file));
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private static void runUnchecked(Action action, Path file) {
        UncheckedIo.run(() -> action.accept(file));
    }
}
