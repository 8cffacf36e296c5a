package io.culver.search.ingest;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Keeps its tasks until the test runs them. */
final class ManualTimer extends ScheduledThreadPoolExecutor {
    final Queue<Runnable> due = new ConcurrentLinkedQueue<>();

    ManualTimer() {
        super(1);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        due.add(task);
        return super.schedule(() -> {}, delay, unit);
    }
}
