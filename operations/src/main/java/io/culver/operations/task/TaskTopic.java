package io.culver.operations.task;

import io.culver.accounts.directory.AccessChange;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.operations.api.Caller;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Services;
import io.culver.operations.api.StoredFiles;
import io.culver.operations.api.Topic;
import java.util.List;

/** Long work with a number. */
public final class TaskTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(AwaitTask.class),
                new OperationType(CancelTask.class),
                new OperationType(ListTasks.class),
                new OperationType(ShowTask.class));
    }

    @Override
    public void addTo(Parts parts) {
        TaskRows rows =
                parts.add(new TaskRows(parts.get(Registry.class), parts.get(StoredSecrets.class)));
        var ends = new TaskEnds(rows, parts);
        TaskRunner runner =
                parts.add(new TaskRunner(rows, ends, new Services(parts, Caller.OPERATOR)));
        Tasks tasks = parts.add(new Tasks(rows, ends, runner));
        Accounts accounts = parts.get(Accounts.class);
        accounts.onAccessChange((account, change) -> {
            if (change == AccessChange.DELETED) {
                tasks.cancelAll(account);
            }
        });
        accounts.deletion().onErase(account -> tasks.erase(account, parts.get(StoredFiles.class)));
    }

    @Override
    public void start(Services on) {
        on.get(TaskRunner.class).start();
    }
}
