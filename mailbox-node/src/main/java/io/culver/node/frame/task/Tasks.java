package io.culver.node.frame.task;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Starts, cancels and awaits tasks. Any node can do so for any task. */
final class Tasks {
    private static final Duration FIRST_LOOK = Duration.ofMillis(10);
    private static final Duration LONGEST_LOOK = Duration.ofSeconds(1);

    /** Of a start that finds the same work just ending. */
    private static final int ATTEMPTS = 5;

    private final TaskRows rows;
    private final TaskEnds ends;
    private final TaskRunner runner;
    private final HeldArguments held;

    /** The number of calls that wait, by the key of their caller. */
    private final Map<String, Integer> waits = new ConcurrentHashMap<>();

    Tasks(TaskRows rows, TaskEnds ends, TaskRunner runner, HeldArguments held) {
        this.held = held;
        this.rows = rows;
        this.ends = ends;
        this.runner = runner;
    }

    /**
     * The queue comes first. If this node dies before it writes the row, a repeated call writes it.
     */
    long start(Operation<?, ?> operation, Call<TaskTopic> on) {
        on.topic().dispatcher().checkEarly(operation, on.caller());
        Caller caller = on.caller();
        StoredFiles files = on.topic().files();
        var arguments = new RawJson(RecordJson.write(operation));
        boolean isHeld = held.concern(operation);
        var work =
                new TaskRow.Work(
                        OperationType.of(operation).name(),
                        isHeld ? TaskArguments.withoutPasswords(operation) : arguments,
                        caller.key(),
                        caller.name(),
                        on.topic().clock().instant(),
                        TaskArguments.requireAccountId(operation, on),
                        TaskArguments.others(operation, on),
                        TaskArguments.hasSecrets(operation));
        if (!TaskArguments.fits(arguments, TaskLimits.ARGUMENT_OCTETS)) {
            throw new MailException(
                    MailError.TOO_BIG,
                    "the arguments of a task may have " + TaskLimits.ARGUMENT_OCTETS + " octets");
        }
        var request =
                new TaskQueue.Request(
                        work.operation(),
                        TaskArguments.hash(caller.key()),
                        !caller.isAdministrator(),
                        isBulk(operation),
                        TaskArguments.digest(operation, work, files),
                        work.accountId()
                                .filter(_ -> !isHeld && waitsWithAccount(operation, caller)));
        for (int i = 0; i < ATTEMPTS; i++) {
            TaskRow row =
                    request.account().isPresent()
                            ? runner.users().start(request, work)
                            : startInCommon(request, work, operation);
            long number = row.number();
            if (!row.state().hasEnded()) {
                List<StoredFile> needed = ends.uploads(row);
                TaskArguments.files(operation).stream()
                        .filter(it -> !needed.contains(it))
                        .forEach(files::delete);
                ends.assign(row, needed);
                runner.wake();
                return number;
            }
            ends.dequeue(request.account(), number);
        }
        throw new MailException(MailError.UNAVAILABLE, "too many changes at once: try again");
    }

    private boolean waitsWithAccount(Operation<?, ?> operation, Caller caller) {
        return !caller.isAdministrator() && !isBulk(operation);
    }

    /** A task whose password only this node has is reserved for it. */
    private TaskRow startInCommon(
            TaskQueue.Request request, TaskRow.Work work, Operation<?, ?> operation) {
        Optional<String> holder =
                held.concern(operation) ? Optional.of(runner.node()) : Optional.empty();
        long number =
                rows.changeQueue(it -> it.with(request, holder))
                        .find(request)
                        .orElseThrow()
                        .number();
        holder.ifPresent(_ -> held.hold(number, operation));
        return rows.addIfAbsent(TaskRow.waiting(number, work));
    }

    /** Imports, and work on all accounts, must not keep a user's restore waiting. */
    private static boolean isBulk(Operation<?, ?> operation) {
        Right right = OperationType.of(operation).description().right();
        return right == Right.CONTENT
                || right == Right.SYSTEM
                || Field.valuesOf(operation, "account").isEmpty();
    }

    /** A task that runs ends at its next step. One that has ended stays as it is. */
    TaskRow cancel(TaskRow row) {
        Optional<TaskRow> after =
                ends.change(
                        row,
                        it ->
                                it.state() == TaskState.WAITING
                                        ? ends.ended(it, TaskState.CANCELLED, Optional.empty())
                                        : it.toBeCancelled());
        runner.wake();
        return after.orElse(row);
    }

    /** Cancels the tasks of an account that is being deleted. */
    void cancelAll(AccountId account) {
        List<TaskQueue.Entry> open = new ArrayList<>(rows.queue().open());
        open.addAll(rows.queueOf(Optional.of(account.toString())).open());
        for (TaskQueue.Entry it : open) {
            var _ =
                    rows.findIfSound(it.number())
                            .filter(row -> row.work().isFor(account))
                            .map(this::cancel);
        }
    }

    /**
     * Deletes the ended tasks of an account that is deleted for good: their results and files have
     * its mail.
     */
    void erase(AccountId account, StoredFiles files) {
        for (long section : rows.queue().sections()) {
            rows.in(section, Long.MAX_VALUE)
                    .filter(it -> it.work().isFor(account) && it.state().hasEnded())
                    .toList()
                    .forEach(it -> {
                        it.file().ifPresent(files::delete);
                        rows.delete(it.number());
                    });
        }
    }

    /**
     * Returns the task when it has ended, the time is over, or the caller is gone. Fails with
     * {@code LIMIT}.
     */
    TaskRow await(TaskRow row, Duration time, Caller caller) {
        try {
            if (waits.merge(caller.key(), 1, Integer::sum) > TaskLimits.WAITS) {
                throw new MailException(
                        MailError.LIMIT,
                        TaskLimits.WAITS + " of your calls wait for tasks already");
            }
            return poll(row, time);
        } finally {
            waits.computeIfPresent(caller.key(), (_, count) -> count == 1 ? null : count - 1);
        }
    }

    private TaskRow poll(TaskRow row, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        long pause = FIRST_LOOK.toNanos();
        TaskRow latest = row;
        while (!latest.state().hasEnded()
                && end - System.nanoTime() > 0
                && !Context.current().isCancelled()) {
            LockSupport.parkNanos(Math.min(pause, end - System.nanoTime()));
            pause = Math.min(pause + pause / 2, LONGEST_LOOK.toNanos());
            latest = rows.find(row.number()).orElse(latest);
        }
        return latest;
    }
}
