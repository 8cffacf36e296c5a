package io.culver.node.frame.task;

import java.util.function.Predicate;

/** How many tasks have not ended, on all nodes. */
public record OpenTasks(long running, long waiting) {
    static OpenTasks of(TaskQueue queue, Predicate<TaskQueue.Entry> counts) {
        return new OpenTasks(
                queue.count(counts.and(it -> it.node().isPresent())),
                queue.count(counts.and(it -> it.node().isEmpty())));
    }

    OpenTasks plus(OpenTasks other) {
        return new OpenTasks(running + other.running, waiting + other.waiting);
    }
}
