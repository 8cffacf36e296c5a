package io.culver.perf.day;

/** A client that runs one task at a time, and records the result. */
interface Worker extends AutoCloseable {
    void run(Task task) throws InterruptedException;

    @Override
    default void close() {}
}
