package io.culver.search.extract.wire;

import java.util.Arrays;
import java.util.Optional;

/** Why a worker exits, as its exit code. */
public enum WorkerExit {
    /** Out of memory; the JVM's own code with {@code ExitOnOutOfMemoryError}. */
    MEMORY(3),
    /** Stack overflow, because a document is nested too deeply. */
    DEPTH(4),
    /** The search service has ended. */
    ORPHAN(5),
    /** The document could not be written to the worker's directory. */
    DISK(6);

    private final int code;

    WorkerExit(int code) {
        this.code = code;
    }

    public static Optional<WorkerExit> of(int code) {
        return Arrays.stream(values()).filter(exit -> exit.code == code).findFirst();
    }

    /** Ends this process. Never returns; callers write {@code throw} to let the compiler know. */
    public IllegalStateException halt() {
        Runtime.getRuntime().halt(code);
        return new IllegalStateException("halted");
    }
}
