package io.culver.operations.api;

/** Starts long work. */
public interface TaskStarter {
    /** Returns the number of the task. The caller's rights have been checked. */
    long start(Operation<?> operation, Services on);
}
