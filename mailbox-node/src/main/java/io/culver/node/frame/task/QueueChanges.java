package io.culver.node.frame.task;

import io.culver.accounts.store.CombinedChanges;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Changes the common queue. Changes that wait at this node share one write: otherwise each write
 * would make all the others retry. Thread-safe.
 */
final class QueueChanges {
    private final Consumer<UnaryOperator<TaskQueue>> store;
    private final CombinedChanges<Boolean, Change> combined =
            new CombinedChanges<>((_, waiting) -> write(waiting));

    /**
     * Has nothing waiting.
     *
     * @param store applies a change atomically, and repeats it if another node was first
     */
    QueueChanges(Consumer<UnaryOperator<TaskQueue>> store) {
        this.store = store;
    }

    /** Returns the queue right after this change. A change that throws fails alone. */
    TaskQueue apply(UnaryOperator<TaskQueue> step) {
        var change = new Change(step);
        combined.write(true, change);
        if (change.refusal.isPresent()) {
            throw change.refusal.get();
        }
        return change.result;
    }

    private void write(List<Change> waiting) {
        store.accept(stored -> applyAll(waiting, stored));
    }

    private static TaskQueue applyAll(List<Change> changes, TaskQueue stored) {
        TaskQueue queue = stored;
        for (Change it : changes) {
            queue = it.applyTo(queue);
        }
        return queue;
    }

    /** A step, with the outcome of its last attempt. */
    private static final class Change {
        private final UnaryOperator<TaskQueue> step;
        private TaskQueue result = TaskQueue.EMPTY;
        private Optional<RuntimeException> refusal = Optional.empty();

        Change(UnaryOperator<TaskQueue> step) {
            this.step = step;
        }

        TaskQueue applyTo(TaskQueue queue) {
            try {
                result = step.apply(queue);
                refusal = Optional.empty();
                return result;
            } catch (RuntimeException e) {
                refusal = Optional.of(e);
                return queue;
            }
        }
    }
}
