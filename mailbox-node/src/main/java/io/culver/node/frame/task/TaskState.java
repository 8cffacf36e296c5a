package io.culver.node.frame.task;

/** Where a task is in its life. */
public enum TaskState {
    WAITING,
    RUNNING,
    DONE,
    FAILED,
    CANCELLED;

    public boolean hasEnded() {
        return this != WAITING && this != RUNNING;
    }
}
