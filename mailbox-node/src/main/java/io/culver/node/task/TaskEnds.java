package io.culver.node.task;

import io.culver.node.api.OperationDispatcher;
import io.culver.node.api.RawJson;
import io.culver.node.api.StoredFile;
import io.culver.node.api.StoredFiles;
import io.culver.node.api.TextForms;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends tasks: erases their secrets, deletes their uploads, and frees their places in the queue. */
final class TaskEnds {
    private static final Logger log = LoggerFactory.getLogger(TaskEnds.class);

    private final TaskRows rows;
    private final OperationDispatcher dispatcher;
    private final StoredFiles files;
    private final Clock clock;

    TaskEnds(TaskRows rows, TaskEnvironment node) {
        this.rows = rows;
        this.dispatcher = node.dispatcher();
        this.files = node.files();
        this.clock = node.clock();
    }

    /** The row of a task that ends now. */
    TaskRow ended(TaskRow row, TaskState state, Optional<TaskRow.Failure> failure) {
        RawJson erased =
                TaskArguments.tryToRead(dispatcher, row.work())
                        .map(TaskArguments::erased)
                        .orElse(new RawJson("{}"));
        return row.ended(state, clock.instant(), failure, erased);
    }

    /** Makes a change that may end a task, and returns what the task is afterwards. */
    Optional<TaskRow> change(TaskRow before, UnaryOperator<TaskRow> change) {
        Optional<TaskRow> after = rows.change(before.number(), change);
        if (after.isPresent() && after.get().state().hasEnded()) {
            dequeue(Optional.empty(), before.number());
            before.work().accountId().ifPresent(it -> dequeue(Optional.of(it), before.number()));
            if (!before.state().hasEnded()) {
                log.atInfo()
                        .addKeyValue("task", before.number())
                        .addKeyValue("operation", before.work().operation())
                        .addKeyValue("state", TextForms.format(after.get().state()))
                        .log("Task ended");
                uploads(before).forEach(files::delete);
            }
        }
        return after;
    }

    void dequeue(Optional<String> account, long number) {
        var _ = rows.changeQueueOf(account, it -> it.without(number));
    }

    List<StoredFile> uploads(TaskRow row) {
        return TaskArguments.tryToRead(dispatcher, row.work())
                .map(TaskArguments::files)
                .orElse(List.of());
    }
}
