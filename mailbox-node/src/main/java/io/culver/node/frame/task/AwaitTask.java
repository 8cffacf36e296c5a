package io.culver.node.frame.task;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Duration;
import java.util.Optional;

/** Fails with {@code NO_SUCH_TARGET} if the caller has no such task. */
@Description(
        name = "task wait",
        audit = "await-task",
        right = Right.TOKEN,
        reads = true,
        users = true,
        limitsItself = true,
        json = true,
        takesLong = true,
        text = {
            "Waits until a task has ended or the time is over, and shows it.",
            "The exit code is 0 only if the task is done."
        })
public record AwaitTask(
        @Argument(label = "NUMBER", text = VisibleTasks.NUMBER) long task,
        @Argument(
                        option = "--seconds",
                        label = "N",
                        text = "How long to wait at most: 0 to 50 (default: 50).")
                Optional<Integer> seconds)
        implements Operation<TaskTopic, Task> {

    public AwaitTask {
        if (seconds.filter(it -> it < 0 || it > TaskLimits.WAIT_SECONDS).isPresent()) {
            throw new IllegalArgumentException("seconds: give 0 to " + TaskLimits.WAIT_SECONDS);
        }
    }

    @Override
    public Task run(Call<TaskTopic> on) {
        var visible = new VisibleTasks(on);
        return visible.whole(
                on.topic()
                        .tasks()
                        .await(
                                visible.require(task),
                                Duration.ofSeconds(seconds.orElse(TaskLimits.WAIT_SECONDS)),
                                on.caller()));
    }

    @Override
    public void print(Task result, Output out) {
        result.print(out);
        if (result.state() != TaskState.DONE) {
            out.failure(
                    "task "
                            + task
                            + (result.state().hasEnded() ? " is not done" : " has not ended yet"));
        } else if (result.isIncomplete()) {
            out.failure("the result of task " + task + " is incomplete");
        }
    }
}
