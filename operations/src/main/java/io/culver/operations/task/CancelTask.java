package io.culver.operations.task;

import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/**
 * Changes nothing if the task has ended. Fails with {@code NO_SUCH_TARGET} if the caller has no
 * such task.
 */
@Description(
        name = "task cancel",
        right = Right.TOKEN,
        users = true,
        limitsItself = true,
        text = {"Cancels a task. One that runs ends within seconds.", "What it has done stays."})
public record CancelTask(@Argument(label = "NUMBER", text = VisibleTasks.NUMBER) long task)
        implements Operation<Task> {
    @Override
    public Audit audit() {
        return Audit.of("cancel-task");
    }

    @Override
    public Task run(Services on) {
        var visible = new VisibleTasks(on);
        return visible.whole(on.get(Tasks.class).cancel(visible.require(task)));
    }

    @Override
    public void print(Task result, Output out) {
        out.line("task %d: %s", task, result.stateText());
    }
}
