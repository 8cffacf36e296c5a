package io.culver.node.frame.task;

import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The arguments of tasks with a password or token that no key could seal. The store and its backups
 * must not have those, so only this process does. Thread-safe. ADR 0139
 */
final class HeldArguments {
    private final StoredSecrets secrets;

    /** By the numbers of tasks in the common queue, which bounds them. */
    private final Map<Long, RawJson> held = new ConcurrentHashMap<>();

    HeldArguments(StoredSecrets secrets) {
        this.secrets = secrets;
    }

    /** Whether the operation has a secret that must not be stored. */
    boolean concern(Operation<?, ?> operation) {
        return secrets.keys().isEmpty() && TaskArguments.hasPassword(operation);
    }

    void hold(long number, Operation<?, ?> operation) {
        held.put(number, new RawJson(RecordJson.write(operation)));
    }

    /** Forgets those of ended tasks. The queue may be older than the latest start. */
    void keepOnlyOf(TaskQueue queue) {
        held.keySet().removeIf(it -> it <= queue.last() && queue.find(it).isEmpty());
    }

    /** The operation of a task. Fails with {@code CANNOT} if another process has had its secret. */
    Operation<?, ?> complete(long number, Operation<?, ?> stored) {
        RawJson whole = held.get(number);
        if (whole != null) {
            return RecordJson.readArguments(OperationType.of(stored), whole.text());
        }
        if (TaskArguments.lacksPassword(stored)) {
            throw new MailException(
                    MailError.CANNOT,
                    "its password or token was lost with its node, as Culver stores none without culver.mailbox.credential-keys: start the task again, which skips what is done");
        }
        return stored;
    }
}
