package io.culver.operations.task;

import io.culver.operations.api.Catalog;
import io.culver.operations.api.Parts;
import io.culver.operations.api.RawJson;
import io.culver.operations.api.StoredFile;
import io.culver.operations.api.StoredFiles;
import io.culver.operations.api.TextForms;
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
    private final Catalog catalog;
    private final StoredFiles files;
    private final Clock clock;

    TaskEnds(TaskRows rows, Parts parts) {
        this.rows = rows;
        this.catalog = parts.get(Catalog.class);
        this.files = parts.get(StoredFiles.class);
        this.clock = parts.get(Clock.class);
    }

    /** The row of a task that ends now. */
    TaskRow ended(TaskRow row, TaskState state, Optional<TaskRow.Failure> failure) {
        RawJson erased =
                TaskArguments.tryToRead(catalog, row.work())
                        .map(TaskArguments::erased)
                        .orElse(new RawJson("{}"));
        return row.ended(state, clock.instant(), failure, erased);
    }

    /** Makes a change that may end a task, and returns what the task is afterwards. */
    Optional<TaskRow> change(TaskRow before, UnaryOperator<TaskRow> change) {
        Optional<TaskRow> after = rows.change(before.number(), change);
        if (after.isPresent() && after.get().state().hasEnded()) {
            dequeue(before.number());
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

    void dequeue(long number) {
        var _ = rows.changeQueue(it -> it.without(number));
    }

    List<StoredFile> uploads(TaskRow row) {
        return TaskArguments.tryToRead(catalog, row.work())
                .map(TaskArguments::files)
                .orElse(List.of());
    }
}
