package io.culver.perf.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** A running server that is measured, with its users. */
interface Subject extends AutoCloseable {
    /** For all JVMs: code is optimized sooner, and compilers stay, so that their time is known. */
    String JAVA_OPTIONS = "-XX:CompileThresholdScaling=0.25 -XX:-UseDynamicNumberOfCompilerThreads";

    String name();

    /** The ids of its own processes, each with the figure to which its time is added. */
    Map<Long, String> processes();

    /** Statements, calls and the like, since the start. */
    Figures counts() throws IOException;

    /** Whether work on all accounts is running, or begins within this time. */
    default boolean hasUpkeepWithin(Duration time) throws IOException {
        return false;
    }

    default boolean has(Row row) {
        return true;
    }

    /** Makes the accounts, mail and connections that a row needs. */
    Work prepare(Row row) throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
