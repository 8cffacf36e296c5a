package io.culver.node.frame.task;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A task as it is stored.
 *
 * @param work what was asked for
 * @param claim the number of the latest claim; only its holder may store progress
 * @param crashes how often its node vanished
 */
public record TaskRow(
        long number,
        Work work,
        TaskState state,
        int claim,
        int crashes,
        boolean cancelRequested,
        Progress progress,
        Optional<Instant> ended,
        Optional<Failure> failure) {

    /**
     * An operation and its caller.
     *
     * @param arguments with secrets until the task ends
     * @param caller the {@link Caller#key}
     * @param accountId of the account that its argument {@code account} named at the start
     * @param others the accounts that its other arguments named then
     * @param hasSecrets whether the arguments have a password or the key of a file
     */
    public record Work(
            String operation,
            RawJson arguments,
            String caller,
            Optional<LoginName> callerName,
            Instant created,
            Optional<String> accountId,
            List<Bound> others,
            boolean hasSecrets) {
        Work erased(RawJson other) {
            return new Work(
                    operation, other, caller, callerName, created, accountId, others, false);
        }

        /** The account whose key encrypts the task; absent unless it concerns exactly one. */
        Optional<AccountId> owner() {
            return accountId
                    .filter(_ -> others.isEmpty())
                    .map(it -> new AccountId(UUID.fromString(it)));
        }

        /** Whether it was started for this account. */
        boolean isFor(AccountId account) {
            return accountId.equals(Optional.of(account.toString()));
        }
    }

    /** An account, and the name that it had at the start of a task. */
    public record Bound(LoginName name, String id) {}

    /**
     * How far it is.
     *
     * @param result the latest progress, and in the end the result
     * @param point see {@link Continuation#keep}
     */
    public record Progress(
            Optional<RawJson> result, Optional<Measurable.Share> share, Optional<RawJson> point) {
        static final Progress NONE =
                new Progress(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Why it failed. Without an error, it was a fault of Culver. */
    public record Failure(Optional<MailError> error, String reason) {
        static Failure of(MailError error, String reason) {
            return new Failure(Optional.of(error), Excerpts.of(reason, TaskLimits.REASON_LENGTH));
        }
    }

    static TaskRow waiting(long number, Work work) {
        return new TaskRow(
                number,
                work,
                TaskState.WAITING,
                0,
                0,
                false,
                Progress.NONE,
                Optional.empty(),
                Optional.empty());
    }

    /** The file that it has made. */
    Optional<StoredFile>
            file() { // The field of this name is no key in the results of account add and password.
        return progress.result()
                .filter(it -> it.text().contains("\"file\":\""))
                .flatMap(it -> RecordJson.readResult(Task.WithFile.class, it.text()).file());
    }

    boolean hasSecrets() {
        return work.hasSecrets()
                || file().isPresent()
                || progress.result().filter(it -> it.text().contains("\"secret\":")).isPresent();
    }

    boolean isHeldBy(int other) {
        return state == TaskState.RUNNING && claim == other;
    }

    TaskRow claimed(int next) {
        int count = crashes + (state == TaskState.RUNNING ? 1 : 0);
        return new TaskRow(
                number,
                work,
                TaskState.RUNNING,
                next,
                count,
                cancelRequested,
                progress,
                ended,
                failure);
    }

    TaskRow released() {
        return new TaskRow(
                number,
                work,
                TaskState.WAITING,
                claim,
                crashes,
                cancelRequested,
                progress,
                ended,
                failure);
    }

    TaskRow toBeCancelled() {
        return new TaskRow(number, work, state, claim, crashes, true, progress, ended, failure);
    }

    TaskRow with(Progress next) {
        return new TaskRow(
                number, work, state, claim, crashes, cancelRequested, next, ended, failure);
    }

    /** Drops the resume point, and replaces the arguments. */
    TaskRow ended(TaskState last, Instant time, Optional<Failure> why, RawJson erased) {
        var rest = new Progress(progress.result(), progress.share(), Optional.empty());
        return new TaskRow(
                number,
                work.erased(erased),
                last,
                claim,
                crashes,
                cancelRequested,
                rest,
                Optional.of(time),
                why);
    }
}
