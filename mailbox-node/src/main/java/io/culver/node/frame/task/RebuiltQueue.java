package io.culver.node.frame.task;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Makes the common queue anew from the rows of the tasks. */
final class RebuiltQueue {
    private RebuiltQueue() {}

    /**
     * Numbers resume in the next section, as some may have been given without a row yet. The holder
     * makes a node search for the tasks that wait in the queues of accounts.
     */
    static TaskQueue from(TaskRows rows) {
        List<Long> sections = sections(rows);
        List<TaskQueue.Entry> open =
                sections.stream()
                        .flatMap(it -> rows.in(it, Long.MAX_VALUE))
                        .filter(it -> !it.state().hasEnded() && !waitsWithAccount(it, rows))
                        .sorted(Comparator.comparingLong(TaskRow::number))
                        .limit(TaskLimits.OPEN)
                        .map(RebuiltQueue::entry)
                        .toList();
        long last = sections.isEmpty() ? 0 : (sections.getLast() + 1) * TaskLimits.SECTION - 1;
        return new TaskQueue(last, open, sections, Instant.EPOCH, List.of(UserQueues.STOPPED));
    }

    /** The registry cannot list its sections, and those of old tasks are empty. */
    private static List<Long> sections(TaskRows rows) {
        List<Long> found = new ArrayList<>();
        for (long next = 0, end = TaskLimits.EMPTY_SECTIONS; next < end; next++) {
            if (rows.hasRows(next)) {
                found.add(next);
                end = next + 1 + TaskLimits.EMPTY_SECTIONS;
            }
        }
        return found;
    }

    private static boolean waitsWithAccount(TaskRow row, TaskRows rows) {
        Optional<String> account = row.work().accountId();
        return account.isPresent() && rows.queueOf(account).find(row.number()).isPresent();
    }

    /**
     * A row has neither its lane nor its digest. So the task takes the lane that delays no user,
     * and no new start counts as its repetition.
     */
    private static TaskQueue.Entry entry(TaskRow row) {
        var request =
                new TaskQueue.Request(
                        row.work().operation(),
                        TaskArguments.hash(row.work().caller()),
                        false,
                        true,
                        "task " + row.number());
        return new TaskQueue.Entry(row.number(), request, Optional.empty(), row.claim());
    }
}
