package io.culver.node.frame.api;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.handover.Roster;
import io.culver.mailbox.peer.Peers;
import io.culver.model.Release;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs each operation on its topic. It refuses what an earlier node would misread, but checks no
 * rights. Thread-safe.
 */
public final class OperationDispatcher {
    private final Accounts accounts;
    private final AccountDirectory directory;
    private final Peers peers;
    private final Optional<Roster> roster;
    private final Map<OperationType, Topic> topics = new ConcurrentHashMap<>();
    private volatile BiConsumer<Operation<?, ?>, Caller> checks = (_, _) -> {};

    /**
     * @param roster absent in a process with all roles
     */
    public OperationDispatcher(
            Accounts accounts, AccountDirectory directory, Peers peers, Optional<Roster> roster) {
        this.roster = roster;
        this.accounts = accounts;
        this.directory = directory;
        this.peers = peers;
    }

    public <T extends Topic> void add(Commands<T> commands, T topic) {
        commands.types().forEach(it -> topics.put(it, topic));
    }

    /** Adds what refuses operations by the state of the site or of its store. */
    public synchronized void checkBy(BiConsumer<Operation<?, ?>, Caller> check) {
        checks = checks.andThen(check);
    }

    public Optional<OperationType> named(String name) {
        return topics.keySet().stream().filter(it -> it.name().equals(name)).findAny();
    }

    /** Whether only officers of legal holds may learn that this operation was called. */
    public boolean isSecret(String operation) {
        return named(operation).filter(it -> it.description().right() == Right.HOLDS).isPresent();
    }

    /** A call that is no task. */
    public <T extends Topic> Call<T> call(T topic, Caller caller) {
        return new Call<>(topic, caller, Continuation.NONE, accounts, directory);
    }

    /** As {@link Operation#checkEarly}. */
    public <T extends Topic> void checkEarly(Operation<T, ?> operation, Caller caller) {
        requireRunnable(operation, caller);
        operation.checkEarly(call(topicOf(operation), caller));
    }

    /** Runs an operation that is no task, and drops its progress. */
    public <R extends Record> R run(Operation<?, R> operation, Caller caller) {
        return run(operation, caller, Continuation.NONE, _ -> {});
    }

    /** Runs an operation. The histories of the accounts that it changes show the caller. */
    public <T extends Topic, R extends Record> R run(
            Operation<T, R> operation, Caller caller, Continuation task, Consumer<R> progress) {
        requireRunnable(operation, caller);
        var call = new Call<>(topicOf(operation), caller, task, accounts, directory);
        return call.onBehalf(() -> operation.run(call, progress));
    }

    private void requireRunnable(Operation<?, ?> operation, Caller caller) {
        checks.accept(operation, caller);
        Description it = OperationType.of(operation).description();
        String use = "'" + it.name() + "'";
        if (Release.OLDEST_NEIGHBOUR.isBefore(it.needs())) {
            peers.require(it.needs(), use);
            roster.ifPresent(connected -> connected.require(it.needs(), use));
        } else if (!it.reads() && it.right() != Right.LOGIN && !operation.audit().isOfReading()) {
            peers.requireNoneTooOld(use);
        }
    }

    @SuppressWarnings("unchecked") // add takes only the topic that its operations declare
    private <T extends Topic> T topicOf(Operation<T, ?> operation) {
        Topic topic = topics.get(OperationType.of(operation));
        if (topic == null) {
            throw new IllegalStateException("no topic lists " + operation.getClass());
        }
        return (T) topic;
    }
}
