package io.culver.operations.task;

import io.culver.operations.api.Services;

/** How many tasks have not ended, on all nodes. */
public record OpenTasks(long running, long waiting) {
    /** Reads one row. */
    public static OpenTasks of(Services on) {
        TaskQueue queue = on.get(TaskRows.class).queue();
        return new OpenTasks(
                queue.count(it -> it.node().isPresent()), queue.count(it -> it.node().isEmpty()));
    }
}
