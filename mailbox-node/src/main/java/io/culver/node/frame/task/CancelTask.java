package io.culver.node.frame.task;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/**
 * Changes nothing if the task has ended. Fails with {@code NO_SUCH_TARGET} if the caller has no
 * such task.
 */
@Description(
        name = "task cancel",
        audit = "cancel-task",
        right = Right.TOKEN,
        users = true,
        limitsItself = true,
        atStandby = true,
        byLink = true,
        text = {"Cancels a task. One that runs ends within seconds.", "What it has done stays."})
public record CancelTask(@Argument(label = "NUMBER", text = VisibleTasks.NUMBER) long task)
        implements Operation<TaskTopic, Task> {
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
