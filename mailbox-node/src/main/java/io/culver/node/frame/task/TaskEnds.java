package io.culver.node.frame.task;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.DirectoryEvent;
import io.culver.node.feature.webhook.DirectoryEvents;
import io.culver.node.frame.access.Callers;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.TextForms;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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
    private final DirectoryEvents events;
    private final Callers callers;

    TaskEnds(TaskRows rows, TaskEnvironment node) {
        this.rows = rows;
        this.dispatcher = node.dispatcher();
        this.files = node.files();
        this.clock = node.clock();
        this.events = node.events();
        this.callers = node.callers();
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
    @CanIgnoreReturnValue
    Optional<TaskRow> change(TaskRow before, UnaryOperator<TaskRow> change) {
        Map<DirectoryEvent.Change, Consumer<Boolean>> announced =
                new EnumMap<>(DirectoryEvent.Change.class);
        Optional<TaskRow> after =
                rows.change(
                        before.number(),
                        row -> {
                            TaskRow next = change.apply(row);
                            end(next)
                                    .filter(_ -> !row.state().hasEnded())
                                    .ifPresent(end ->
                                            announced.computeIfAbsent(
                                                    end, _ -> announce(row, end)));
                            return next;
                        });
        announced.forEach((end, outcome) ->
                outcome.accept(after.flatMap(TaskEnds::end).equals(Optional.of(end))));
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
                assign(after.get(), after.get().file().stream().toList());
            }
        }
        return after;
    }

    /** Puts files of a task under the key of its account. */
    void assign(TaskRow row, List<StoredFile> its) {
        row.work().owner().ifPresent(owner -> its.forEach(it -> files.assign(it, owner)));
    }

    static Optional<DirectoryEvent.Change> end(TaskRow row) {
        return Optional.of(row.state())
                .filter(TaskState::hasEnded)
                .map(it -> DirectoryEvent.Change.valueOf(it.name()));
    }

    /** A task without an account concerns the domains of its caller. */
    private Consumer<Boolean> announce(TaskRow row, DirectoryEvent.Change end) {
        TaskRow.Work work = row.work();
        if (dispatcher.isSecret(work.operation())) {
            return _ -> {};
        }
        Optional<LoginName> account =
                TaskArguments.tryToRead(dispatcher, work).flatMap(TaskArguments::account);
        return events.ending(
                new DirectoryEvents.EndingTask(
                        row.number(),
                        work.operation(),
                        end,
                        account,
                        work.accountId(),
                        account.isPresent() ? Set.of() : domainsOf(work.caller())));
    }

    private Set<DomainName> domainsOf(String caller) {
        try {
            return callers.byKey(caller).map(Caller::domains).orElse(Set.of());
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Set.of();
        }
    }

    void dequeue(Optional<String> account, long number) {
        rows.changeQueueOf(account, it -> it.without(number));
    }

    List<StoredFile> uploads(TaskRow row) {
        return TaskArguments.tryToRead(dispatcher, row.work())
                .map(TaskArguments::files)
                .orElse(List.of());
    }
}
