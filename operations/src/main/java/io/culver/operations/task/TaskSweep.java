package io.culver.operations.task;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes tasks that ended long ago. The node that first finds it due does it. */
final class TaskSweep {
    private static final Logger log = LoggerFactory.getLogger(TaskSweep.class);

    private TaskSweep() {}

    static void beginIfDue(TaskRows rows, TaskQueue seen, Instant time) {
        Instant now = time.truncatedTo(ChronoUnit.MILLIS);
        if (seen.sections().isEmpty() || now.isBefore(seen.swept().plus(TaskLimits.SWEEP))) {
            return;
        }
        TaskQueue queue =
                rows.changeQueue(it -> it.swept().equals(seen.swept()) ? it.sweptAt(now) : it);
        if (queue.swept().equals(now)) {
            Thread.ofVirtual()
                    .name("task-sweep")
                    .start(() -> {
                        try {
                            run(rows, queue, now);
                        } catch (RuntimeException e) {
                            log.atDebug()
                                    .setCause(e)
                                    .log("Ended tasks were not deleted; a later round retries");
                        }
                    });
        }
    }

    static void run(TaskRows rows, TaskQueue queue, Instant now) {
        for (long section : queue.sections()) {
            var kept = new AtomicLong(queue.count(it -> TaskRows.section(it.number()) == section));
            rows.in(section, Long.MAX_VALUE)
                    .forEach(row -> {
                        boolean isCrowdedOut = row.number() <= queue.last() - TaskLimits.KEPT_TASKS;
                        if (row.ended()
                                .filter(it -> isCrowdedOut || now.isAfter(it.plus(TaskLimits.KEPT)))
                                .isPresent()) {
                            rows.delete(row.number());
                        } else {
                            kept.incrementAndGet();
                        }
                    });
            if (kept.get() == 0) {
                boolean isFull = section < TaskRows.section(queue.last());
                var _ =
                        rows.changeQueue(it ->
                                isFull || it.last() == queue.last()
                                        ? it.withoutSection(section)
                                        : it);
            }
        }
    }
}
