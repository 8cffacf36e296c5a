package io.culver.node.frame.task;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** A page reads at most a thousand tasks, however few of them the caller sees. */
@Description(
        name = "task list",
        audit = "list-tasks",
        right = Right.TOKEN,
        reads = true,
        users = true,
        limitsItself = true,
        json = true,
        text = "Lists tasks, newest first: number, start, state and operation.")
public record ListTasks(
        @Argument(
                        option = "--state",
                        text =
                                "Only tasks in this state: waiting, running, done, failed or cancelled.")
                Optional<TaskState> state,
        @Argument(option = "--after", isInCommand = false, text = Paged.AFTER)
                Optional<String> after,
        @Argument(option = "--limit", isInCommand = false, text = Paged.LIMIT)
                Optional<Integer> limit)
        implements Operation<TaskTopic, ListTasks.Page>, Paged {

    public ListTasks {
        if (after.filter(it -> !it.matches("[0-9]{1,18}")).isPresent()) {
            throw new IllegalArgumentException("after: give the value of next in the page before");
        }
    }

    /** Tasks without their arguments and results. */
    public record Page(List<Task> tasks, Optional<String> next) {}

    @Override
    public Page run(Call<TaskTopic> on) {
        int size = pageSize();
        TaskRows rows = on.topic().rows();
        var visible = new VisibleTasks(on);
        long below = after.map(Long::parseLong).orElse(Long.MAX_VALUE);
        List<Task> tasks = new ArrayList<>();
        var read = new AtomicLong();
        Optional<TaskRow> last =
                rows.queue().sections().reversed().stream()
                        .flatMap(it -> rows.in(it, below))
                        .filter(row -> {
                            if (state.orElse(row.state()) == row.state() && visible.has(row)) {
                                tasks.add(visible.brief(row));
                            }
                            return tasks.size() == size
                                    || read.incrementAndGet() == TaskLimits.SECTION;
                        })
                        .findFirst();
        return new Page(tasks, last.map(it -> Long.toString(it.number())));
    }

    @Override
    public void print(Page page, Output out) {
        for (Task it : page.tasks()) {
            if (out.isJson()) {
                it.print(out);
            } else {
                out.line(
                        "%d\t%s\t%s\t%s",
                        it.task(),
                        it.created().truncatedTo(ChronoUnit.SECONDS),
                        it.stateText(),
                        it.title());
            }
        }
    }
}
