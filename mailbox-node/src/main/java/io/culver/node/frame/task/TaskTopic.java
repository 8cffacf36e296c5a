package io.culver.node.frame.task;

import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.round.Round;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.PassingSection;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Topic;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Long work with a number. */
public record TaskTopic(
        TaskRows rows,
        Tasks tasks,
        TaskRunner runner,
        OperationDispatcher dispatcher,
        Access access,
        StoredFiles files,
        BooleanSupplier usesHolds,
        Clock clock)
        implements Topic {
    public static final Commands<TaskTopic> COMMANDS =
            new Commands<>(
                    List.of(AwaitTask.class, CancelTask.class, ListTasks.class, ShowTask.class),
                    Map.of());

    public static TaskTopic of(
            MailboxService core,
            AccessTopic access,
            StoredFiles files,
            OperationDispatcher dispatcher,
            Path data) {
        NodeEnvironment node = core.node();
        AccountStore store = core.accounts().store();
        var environment =
                new TaskEnvironment(
                        dispatcher,
                        store.directory(),
                        core.accounts().names(),
                        access.callers(),
                        access.access(),
                        files,
                        core.copy(),
                        node.background(),
                        node.clock(),
                        access.events().directory(),
                        new HeldArguments(core.secrets()));
        var rows = new TaskRows(store.registry(), core.secrets());
        var ends = new TaskEnds(rows, environment);
        environment.events().askAboutTasks(it -> rows.findIfSound(it).flatMap(TaskEnds::end));
        var heartbeats = new Heartbeats(store.registry(), data, node.clock(), node.random());
        var runner = new TaskRunner(rows, ends, heartbeats, environment);
        var tasks = new Tasks(rows, ends, runner, environment.held());
        Accounts accounts = core.accounts().accounts();
        accounts.onAccessChange((account, change) -> {
            if (change == AccessChange.DELETED) {
                tasks.cancelAll(account);
            }
        });

        return new TaskTopic(
                rows,
                tasks,
                runner,
                dispatcher,
                access.access(),
                files,
                core.mail().store().marks()::hasHolds,
                node.clock());
    }

    /**
     * Queues an operation, and returns the number of its task. The caller's rights must have been
     * checked.
     */
    public long queue(Operation<?, ?> operation, Caller caller) {
        return tasks.start(operation, dispatcher.call(this, caller));
    }

    /** For rotations. */
    public Stream<PassingSection> sections() {
        return rows.sections();
    }

    /** Reads one row, and one of each node with tasks of users. */
    public OpenTasks open() {
        return runner.open(_ -> true);
    }

    /** The same, but only the operator's count includes the work on legal holds. */
    public OpenTasks openFor(Caller caller) {
        return runner.open(
                it -> caller.isOperator() || !dispatcher.isSecret(it.request().operation()));
    }

    @Override
    public List<Round> rounds() {
        return List.of(runner.round(), TaskSweep.round(rows, clock));
    }

    @Override
    public void erase(DirectoryEntry account) {
        tasks.erase(account.account(), files);
    }

    @Override
    public void stop() {
        runner.close();
    }
}
