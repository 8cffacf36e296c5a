package io.culver.node.frame.task;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/**
 * The tasks that a caller sees: their own, and for an administrator those whose operation {@link
 * Access} would let them start.
 */
record VisibleTasks(Call<TaskTopic> on) {
    static final String NUMBER = "The task's number.";

    /** Fails with {@code NO_SUCH_TARGET}, whether the task is missing or hidden. */
    TaskRow require(long number) {
        return on.topic()
                .rows()
                .find(number)
                .filter(this::has)
                .orElseThrow(() ->
                        new MailException(MailError.NO_SUCH_TARGET, "no such task: " + number));
    }

    boolean has(TaskRow row) {
        Caller caller = on.caller();
        return caller.isOperator()
                || row.work().caller().equals(caller.key())
                || (caller.isAdministrator()
                        && allowed(row, asWriter(caller))
                                .filter(it -> caller.hasAllDomains() || isOfNamedAccount(row, it))
                                .isPresent());
    }

    /**
     * A read-only administrator sees the state of such tasks, but no results: these can have
     * secrets.
     */
    private static Caller asWriter(Caller it) {
        return new Caller(
                it.key(), it.name(), it.account(), it.rights(), it.domains(), false, it.address());
    }

    /**
     * Otherwise its arguments do not tell its domains: a file can have accounts of any, and a name
     * may have been that of another account.
     */
    private boolean isOfNamedAccount(TaskRow row, Operation<?, ?> operation) {
        Optional<String> id = row.work().accountId();
        return id.isPresent() && id.equals(TaskArguments.accountId(operation, on));
    }

    /** The task's operation, if the caller may run it. */
    private Optional<Operation<?, ?>> allowed(TaskRow row, Caller caller) {
        try {
            Operation<?, ?> operation = TaskArguments.read(on.topic().dispatcher(), row.work());
            if (isPrivate(operation) && !row.work().caller().equals(caller.key())) {
                return Optional.empty();
            }
            on.topic().access().check(operation, caller);
            return Optional.of(operation);
        } catch (MailException e) {
            if (e.error() == MailError.UNAVAILABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** A search or an export under legal hold was approved for one officer. */
    private static boolean isPrivate(Operation<?, ?> operation) {
        return OperationType.of(operation).description().right() == Right.HOLDS;
    }

    /** Callers who have lost the right see the state of their task, but no longer its result. */
    Task whole(TaskRow row) {
        Optional<Operation<?, ?>> operation = allowed(row, on.caller());
        return view(
                row, operation.map(TaskArguments::shown), operation.flatMap(it -> result(row, it)));
    }

    /** Only the caller who started a task gets the secrets that it has made. */
    private Optional<RawJson> result(TaskRow row, Operation<?, ?> operation) {
        boolean isOwn = row.work().caller().equals(on.caller().key());
        return row.progress()
                .result()
                .map(it -> isOwn ? it : TaskArguments.withoutSecrets(operation, it))
                .map(it -> shown(operation, it));
    }

    private RawJson shown(Operation<?, ?> operation, RawJson result) {
        return new RawJson(
                on.topic()
                        .access()
                        .shown(
                                operation,
                                RecordJson.readResult(
                                        OperationType.resultOf(operation), result.text()),
                                on.caller()));
    }

    Task brief(TaskRow row) {
        return view(row, Optional.empty(), Optional.empty());
    }

    private Task view(TaskRow row, Optional<RawJson> arguments, Optional<RawJson> result) {
        TaskRow.Work work = row.work();
        boolean isShown = !mayRevealHolds(work);
        Optional<LoginName> account =
                TaskArguments.tryToRead(on.topic().dispatcher(), work)
                        .flatMap(TaskArguments::account);
        Measurable.Share share =
                row.progress().share().filter(_ -> isShown).orElse(new Measurable.Share(0, 0));
        return new Task(
                row.number(),
                work.operation(),
                account,
                work.callerName(),
                row.state(),
                row.cancelRequested(),
                work.created(),
                row.ended(),
                Math.max(0, row.claim() - 1),
                share.done(),
                share.total(),
                row.failure().flatMap(TaskRow.Failure::error),
                row.failure().flatMap(TaskRow.Failure::error).map(MailError::name),
                row.failure()
                        .map(TaskRow.Failure::reason)
                        .map(it -> isShown ? it : "ask the operator"),
                arguments,
                result.filter(_ -> isShown));
    }

    /**
     * Until the first officer or hold, programs get the results that earlier versions gave them.
     */
    private boolean mayRevealHolds(TaskRow.Work work) {
        return !on.caller().isOperator()
                && work.caller().equals(Caller.OPERATOR.key())
                && TaskArguments.tryToRead(on.topic().dispatcher(), work)
                        .filter(Operation::carriesHolds)
                        .isPresent()
                && on.topic().usesHolds().getAsBoolean();
    }
}
