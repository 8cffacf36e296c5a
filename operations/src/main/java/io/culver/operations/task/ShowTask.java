package io.culver.operations.task;

import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code NO_SUCH_TARGET} if the caller has no such task. */
@Description(
        name = "task show",
        right = Right.TOKEN,
        reads = true,
        users = true,
        limitsItself = true,
        json = true,
        text = "Shows the state of a task, and its progress or result.")
public record ShowTask(@Argument(label = "NUMBER", text = VisibleTasks.NUMBER) long task)
        implements Operation<Task> {
    @Override
    public Audit audit() {
        return Audit.of("show-task");
    }

    @Override
    public Task run(Services on) {
        var visible = new VisibleTasks(on);
        return visible.whole(visible.require(task));
    }

    @Override
    public void print(Task result, Output out) {
        result.print(out);
    }
}
