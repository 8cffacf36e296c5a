package io.culver.node.frame.task;

import io.culver.mailbox.round.Round;
import io.culver.model.time.Clocks;
import io.culver.model.time.SteadyClock;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Deletes tasks that ended long ago, and damaged ones. The node that first finds it due does it.
 */
final class TaskSweep {

    private TaskSweep() {}

    static Round round(TaskRows rows, Clock clock) {
        return Round.every(TaskLimits.SWEEP_CHECK, "ended-tasks", _ -> runIfDue(rows, clock));
    }

    static void runIfDue(TaskRows rows, Clock clock) {
        TaskQueue seen = rows.queue();
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        if (seen.sections().isEmpty() || Clocks.isRecent(seen.swept(), TaskLimits.SWEEP, now)) {
            return;
        }
        TaskQueue queue =
                rows.changeQueue(it -> it.swept().equals(seen.swept()) ? it.sweptAt(now) : it);
        if (queue.swept().equals(now)) {
            run(rows, queue, clock);
        }
    }

    static void run(TaskRows rows, TaskQueue queue, Clock clock) {
        SteadyClock steady = Clocks.steady(clock);
        for (long section : queue.sections()) {
            var kept = new AtomicLong(queue.count(it -> TaskRows.section(it.number()) == section));
            var deleted = new AtomicLong();
            Table<TaskRow> table = rows.table(section);
            table.scan(TaskLimits.PAGE)
                    .forEach(it -> {
                        if (it.value().map(row -> isOver(row, queue, steady)).orElse(false)) {
                            table.delete(it.name());
                            deleted.incrementAndGet();
                        } else if (!it.isDamaged() || !table.deleteIfDamaged(it.name())) {
                            kept.incrementAndGet();
                        }
                    });
            // The task of a user has its number before any queue has the task.
            boolean mayBeNew =
                    deleted.get() == 0
                            && !queue.holders().isEmpty()
                            && section >= TaskRows.section(queue.last() - TaskLimits.KEPT_TASKS);
            if (kept.get() == 0 && !mayBeNew) {
                boolean isFull = section < TaskRows.section(queue.last());
                rows.changeQueue(it ->
                        isFull || it.last() == queue.last() ? it.withoutSection(section) : it);
            }
        }
    }

    private static boolean isOver(TaskRow row, TaskQueue queue, SteadyClock steady) {
        boolean isCrowdedOut = row.number() <= queue.last() - TaskLimits.KEPT_TASKS;
        return row.ended()
                .filter(it -> isCrowdedOut || steady.isOlder(it, TaskLimits.KEPT))
                .isPresent();
    }
}
