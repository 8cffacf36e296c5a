package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Words;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.account.AddAccounts;
import io.culver.node.admin.account.FileOutcome;
import io.culver.node.feature.hold.evidence.Findings;
import io.culver.node.feature.past.Recovery;
import io.culver.node.feature.past.RowId;
import io.culver.node.feature.past.ShowRow;
import io.culver.node.feature.past.TimelineRow;
import io.culver.node.feature.past.UndoRow;
import io.culver.node.feature.transfer.ExportMail;
import io.culver.node.feature.transfer.Imported;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.task.AwaitTask;
import io.culver.node.frame.task.CancelTask;
import io.culver.node.frame.task.ListTasks;
import io.culver.node.frame.task.ShowTask;
import io.culver.node.frame.task.Task;
import io.culver.node.frame.task.TaskState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Long work. Its page has the task's number in its address, so it can be loaded again. */
public final class TasksPage {
    /** What the page reads of a task's arguments. */
    public record Arguments(boolean preview) {}

    /** An undo that does not fit into the quota, which is the owner's for a shared mailbox. */
    public record NoRoom(RowId row, Optional<LoginName> owner, List<Recovery.Shortage> shortages) {}

    /** Work that ends within this time shows no progress, only its result. */
    private static final int QUICK_SECONDS = 1;

    private static final String UNDO_ROW = "timeline undo";
    private static final Set<String> RECOVERIES =
            Set.of(
                    "account bring-back",
                    "account restore",
                    "account undo",
                    "message undelete",
                    UNDO_ROW);
    private static final String ADD_ACCOUNTS = "account add";

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/tasks", TasksPage::list),
                    Route.get("/tasks/show", TasksPage::show),
                    Route.get("/tasks/report", TasksPage::report),
                    Route.get("/tasks/download", TasksPage::download),
                    Route.post("/tasks/cancel", TasksPage::cancel, TasksPage::show));

    private TasksPage() {}

    /** Starts work on the page's account, and leads to its progress. */
    static Response start(Visit visit, Operation<?, ?> operation) {
        return Response.seeOther(visit.link("/tasks/show", "task", run(visit, operation)));
    }

    static long run(Visit visit, Operation<?, ?> operation) {
        long task = visit.client().start(operation);
        try {
            visit.run(new AwaitTask(task, Optional.of(QUICK_SECONDS)));
        } catch (MailException _) {
            // The task has started, so only its own page can say how it ends.
        }
        return task;
    }

    /** The key of the text that names the work. */
    public static String title(Words words, Task task) {
        String key = "task." + task.operation().replace(' ', '-');
        return words.language().has(key) ? key : "task.other";
    }

    private static Response list(Visit visit) {
        Listing<Task> tasks =
                Listing.of(
                        visit,
                        (after, limit) -> {
                            var page = visit.run(new ListTasks(Optional.empty(), after, limit));
                            return new Listing<>(page.tasks(), page.next());
                        });
        return visit.show("tasks", Map.of("tasks", tasks));
    }

    private static Response show(Visit visit) {
        Task task = visit.run(new ShowTask(number(visit)));
        Map<String, Object> values = new HashMap<>();
        values.put("task", task);
        values.put(
                "isPreview",
                task.arguments()
                        .map(it -> RecordJson.readResult(Arguments.class, it.text()).preview())
                        .orElse(false));
        if (RECOVERIES.contains(task.operation())) {
            task.resultAs(Recovery.class).ifPresent(it -> values.put("recovery", it));
        }
        switch (task.operation()) {
            case "import" ->
                    task.resultAs(Imported.class).ifPresent(it -> values.put("imported", it));
            case "export" ->
                    task.resultAs(ExportMail.Exported.class)
                            .ifPresent(it -> values.put("exported", it));
            case "hold search", "hold export" ->
                    task.resultAs(Findings.class).ifPresent(it -> values.put("findings", it));
            default -> {}
        }
        added(task).ifPresent(it -> values.put("added", it));
        if (task.state() == TaskState.FAILED) {
            values.put("failure", failure(visit, task));
            noRoom(visit, task).ifPresent(it -> values.put("noRoom", it));
        }
        return visit.show("task", values);
    }

    /** The usual texts say that nothing was changed. */
    private static Failure failure(Visit visit, Task task) {
        String reason = task.reason().orElse("");
        if (task.done() > 0) {
            return Failure.of(500, "task.stopped").withDetail(reason);
        }
        String path = task.operation().equals(UNDO_ROW) ? "/timeline/row" : "/tasks/show";
        Failure failure =
                task.error()
                        .map(it -> visit.explain(it, reason, path))
                        .orElse(Failure.of(500, "error.fault"));
        return isOverQuota(task) ? failure.withDetail(reason) : failure;
    }

    private static boolean isOverQuota(Task task) {
        return task.error().equals(Optional.of(MailError.OVER_QUOTA));
    }

    /** A task has the amounts only in an English sentence. A preview has them as numbers. */
    private static Optional<NoRoom> noRoom(Visit visit, Task task) {
        if (!task.operation().equals(UNDO_ROW)
                || !isOverQuota(task)
                || task.done() > 0
                || task.arguments().isEmpty()) {
            return Optional.empty();
        }
        try {
            UndoRow undo = RecordJson.readResult(UndoRow.class, task.arguments().get().text());
            var preview =
                    new UndoRow(
                            undo.account(), undo.row(), undo.text(), undo.emailIds(), true, false);
            var row =
                    new ShowRow(
                            undo.account(),
                            undo.row(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(1));
            Optional<LoginName> owner =
                    visit.run(row).rows().stream().findFirst().flatMap(TimelineRow::owner);
            return Optional.of(new NoRoom(undo.row(), owner, visit.run(preview).shortages()))
                    .filter(it -> !it.shortages.isEmpty());
        } catch (MailException _) {
            return Optional.empty(); // the page shows that sentence
        }
    }

    /** The number of messages that a recovery removes. */
    public static long removed(Recovery recovery) {
        return recovery.mailboxes().stream().mapToLong(Recovery.Mailbox::removed).sum();
    }

    private static Optional<AddAccounts.Added> added(Task task) {
        return task.operation().equals(ADD_ACCOUNTS)
                ? task.resultAs(AddAccounts.Added.class)
                : Optional.empty();
    }

    /** All wrong lines of a file of accounts. */
    private static Response report(Visit visit) {
        StoredFile file =
                added(visit.run(new ShowTask(number(visit))))
                        .flatMap(AddAccounts.Added::file)
                        .flatMap(FileOutcome::report)
                        .orElseThrow(() -> Failure.of(404, "error.no-page").refusal());
        OperationsClient.Download download = visit.client().download(file.value());
        return Response.streamed(
                "text/plain; charset=utf-8", download::writeTo, download.pieces()::close);
    }

    private static Response download(Visit visit) {
        StoredFile file =
                visit.run(new ShowTask(number(visit)))
                        .file()
                        .orElseThrow(() -> Failure.of(404, "error.no-page").refusal());
        OperationsClient.Download download = visit.client().download(file.value());
        return Response.streamed(
                        "application/octet-stream", download::writeTo, download.pieces()::close)
                .asFile(download.entry().name());
    }

    private static Response cancel(Visit visit) {
        long task = visit.run(new CancelTask(number(visit))).task();
        return Response.seeOther(visit.link("/tasks/show", "task", task));
    }

    private static long number(Visit visit) {
        return visit.form().number("task").orElseThrow(() -> Form.missing("task"));
    }
}
