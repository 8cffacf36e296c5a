package io.culver.transfer.mailfile;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Syncs or reads files side by side: a file system serves concurrent syncs by one commit. */
final class ManyFiles {
    private static final int THREADS = 32;

    private ManyFiles() {}

    interface Action {
        void accept(Path file) throws IOException;
    }

    /** Returns when the action has ended for all files. Throws one of its failures. */
    static void forEach(List<Path> files, Action action) throws IOException {
        var next = new AtomicInteger();
        Callable<Boolean> work =
                () -> {
                    for (int i = next.getAndIncrement();
                            i < files.size();
                            i = next.getAndIncrement()) {
                        action.accept(files.get(i));
                    }
                    return true;
                };
        try (ExecutorService pool = Executors.newFixedThreadPool(THREADS)) {
            int threads = Math.min(THREADS, files.size());
            for (Future<Boolean> done : pool.invokeAll(Collections.nCopies(threads, work))) {
                var _ = done.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
