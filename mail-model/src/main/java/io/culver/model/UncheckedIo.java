package io.culver.model;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Runs I/O where no checked exception may be thrown. A failure is an {@link UncheckedIOException}.
 */
public final class UncheckedIo {
    private UncheckedIo() {}

    /** I/O with a result. */
    @FunctionalInterface
    public interface Read<T> {
        T get() throws IOException;
    }

    /** I/O without a result. */
    @FunctionalInterface
    public interface Action {
        void run() throws IOException;
    }

    public static <T> T get(Read<T> read) {
        try {
            return read.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void run(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
