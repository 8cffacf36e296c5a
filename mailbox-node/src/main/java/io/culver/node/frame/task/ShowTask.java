package io.culver.node.frame.task;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_TARGET} if the caller has no such task. */
@Description(
        name = "task show",
        audit = "show-task",
        right = Right.TOKEN,
        reads = true,
        users = true,
        limitsItself = true,
        json = true,
        text = "Shows the state of a task, and its progress or result.")
public record ShowTask(@Argument(label = "NUMBER", text = VisibleTasks.NUMBER) long task)
        implements Operation<TaskTopic, Task> {
    @Override
    public Task run(Call<TaskTopic> on) {
        var visible = new VisibleTasks(on);
        return visible.whole(visible.require(task));
    }

    @Override
    public void print(Task result, Output out) {
        result.print(out);
    }
}
