package io.culver.node.frame.api;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Something that an operator can do: a record with a {@link Description}, whose components are the
 * {@link Argument}s.
 *
 * @param <T> the topic that has the objects which it works on
 * @param <R> the result: a public record, whose components have the types that arguments can have,
 *     or are such records. {@link Done} if there is nothing to report
 */
public interface Operation<T extends Topic, R extends Record> {
    /** The help text of the option that makes a command a task. */
    String BACKGROUND = "Starts it as a task, and prints the task's number.";

    /**
     * What the audit log records of this call: {@link Description#audit}, with the required
     * argument {@code account}, {@code domain} or {@code matter}.
     */
    default Audit audit() {
        OperationType type = OperationType.of(this);
        Audit plain = Audit.of(type.description().audit());
        return type.required(this, "account", LoginName.class)
                .map(plain::withAccount)
                .or(() -> type.required(this, "domain", DomainName.class).map(plain::withDomain))
                .or(() ->
                        type.required(this, "matter", Audit.Subject.class)
                                .map(it -> it.audit(plain.action())))
                .orElse(plain);
    }

    /** Does the work, on a mailbox node. Refuses with a {@link io.culver.model.MailException}. */
    R run(Call<T> on);

    /**
     * The same for an operation that {@link Description#reportsProgress}. Ends if {@code progress}
     * throws.
     */
    default R run(Call<T> on, Consumer<R> progress) {
        return run(on);
    }

    /** Refuses before a task is queued, as far as that is cheap. {@link #run} checks again. */
    default void checkEarly(Call<T> on) {}

    /**
     * Whether this call deletes mail or history before its retention ends. In the week after a
     * promotion or a restore, only the operator may do that.
     */
    default boolean deletesForGood() {
        return false;
    }

    /** Whether it leaves that to sweeping after a restore, and so need not be refused then. */
    default boolean defersDeletion() {
        return false;
    }

    /**
     * Whether the operator's call includes what only a legal hold keeps. Administrators see only
     * the state of such a task.
     */
    default boolean carriesHolds() {
        return false;
    }

    /** Whether this call is long work. An operation whose previews are quick overrides it. */
    default boolean isTask() {
        return OperationType.of(this).description().task();
    }

    /**
     * What the command of a {@link Paged} operation runs with {@code --json}, if that shows more.
     */
    default Operation<T, R> forJson() {
        return this;
    }

    /**
     * What the command of a {@link Paged} operation runs if each page costs as much as all: an
     * operation that reports all pages as its progress.
     */
    default Optional<Operation<T, R>> streamed() {
        return Optional.empty();
    }

    /** Shows the result, in the process of the command. */
    void print(R result, Output out);

    /** An operation whose work is in the method that reports progress. */
    interface WithProgress<T extends Topic, R extends Record> extends Operation<T, R> {
        @Override
        R run(Call<T> on, Consumer<R> progress);

        @Override
        default R run(Call<T> on) {
            return run(on, _ -> {});
        }
    }

    /** The result of an operation that only succeeds or fails. */
    record Done() {}
}
