package io.culver.node.task;

import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/**
 * Changes nothing if the task has ended. Fails with {@code NO_SUCH_TARGET} if the caller has no
 * such task.
 */
@Description(
        name = "task cancel",
        right = Right.TOKEN,
        users = true,
        limitsItself = true,
        atStandby = true,
        byLink = true,
        text = {"Cancels a task. One that runs ends within seconds.", "What it has done stays."})
public record CancelTask(@Argument(label = "NUMBER", text = VisibleTasks.NUMBER) long task)
        implements Operation<TaskTopic, Task> {
    @Override
    public Audit audit() {
        return Audit.of("cancel-task");
    }

    @Override
    public Task run(Call<TaskTopic> on) {
        var visible = new VisibleTasks(on);
        return visible.whole(on.topic().tasks().cancel(visible.require(task)));
    }

    @Override
    public void print(Task result, Output out) {
        out.line("task %d: %s", task, result.stateText());
    }
}
