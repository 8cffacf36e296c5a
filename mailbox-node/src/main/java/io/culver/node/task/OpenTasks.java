package io.culver.node.task;

/** How many tasks have not ended, on all nodes. */
public record OpenTasks(long running, long waiting) {
    static OpenTasks of(TaskQueue queue) {
        return new OpenTasks(
                queue.count(it -> it.node().isPresent()), queue.count(it -> it.node().isEmpty()));
    }

    OpenTasks plus(OpenTasks other) {
        return new OpenTasks(running + other.running, waiting + other.waiting);
    }
}
