package io.culver.operations.task;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.operations.api.Catalog;
import io.culver.operations.api.RawJson;
import io.culver.operations.api.Services;
import io.culver.operations.api.Surroundings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Claims tasks for this node, and watches over those that run here. */
final class TaskRunner implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TaskRunner.class);

    private final TaskRows rows;
    private final TaskEnds ends;
    private final Services services;
    private final Heartbeats heartbeats;
    private final Clock clock;
    private final Semaphore woken = new Semaphore(0);
    private final Map<Long, Run> runs = new HashMap<>();

    /** Since when entries of the queue have been without a row. */
    private final Map<Long, Instant> unwritten = new HashMap<>();

    private Instant looked = Instant.EPOCH;
    private volatile boolean isClosed;

    TaskRunner(TaskRows rows, TaskEnds ends, Services services) {
        this.rows = rows;
        this.ends = ends;
        this.services = services;
        this.clock = services.get(Clock.class);
        this.heartbeats =
                new Heartbeats(
                        services.get(Registry.class),
                        services.get(Surroundings.class).data(),
                        clock,
                        services.get(RandomGenerator.class));
    }

    void start() {
        Thread.ofVirtual().name("tasks").start(this::loop);
    }

    /** Makes the next round begin now. */
    void wake() {
        woken.release();
    }

    private void loop() {
        boolean isWoken = true;
        try {
            while (!isClosed) {
                boolean isBusy = true;
                try {
                    isBusy = round(isWoken);
                } catch (RuntimeException e) {
                    (e instanceof MailException ? log.atDebug() : log.atWarn())
                            .setCause(e)
                            .log("Tasks were not checked; the next round retries");
                }
                isWoken =
                        woken.tryAcquire(
                                        (isBusy ? TaskLimits.SAVE : TaskLimits.ROUND).toMillis(),
                                        TimeUnit.MILLISECONDS)
                                || !isBusy;
                var _ = woken.drainPermits();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns whether tasks run here.
     *
     * @param looks whether to read the queue even if that was done a moment ago
     */
    synchronized boolean round(boolean looks) {
        if (isClosed) {
            return false;
        }
        runs.values().removeIf(Run::isOver);
        if (!runs.isEmpty()) {
            runs.values().forEach(Run::checkClaim);
            heartbeats.renew();
            runs.values().forEach(Run::save);
        }
        if (looks
                || Duration.between(looked, clock.instant()).abs().compareTo(TaskLimits.ROUND)
                        >= 0) {
            looked = clock.instant();
            look(rows.queue());
        }
        if (runs.isEmpty()) {
            heartbeats.rest();
        }
        return !runs.isEmpty();
    }

    /** Callers with fewer running tasks come first. */
    private void look(TaskQueue queue) {
        Set<String> silent = heartbeats.silent(queue);
        unwritten.keySet().removeIf(it -> queue.find(it).isEmpty());
        Map<String, Integer> running = new HashMap<>();
        List<TaskQueue.Entry> free = new ArrayList<>();
        for (TaskQueue.Entry it : queue.open()) {
            boolean isFree =
                    it.node()
                            .map(node -> silent.contains(node) || node.equals(heartbeats.node()))
                            .orElse(true);
            if (isFree && !runs.containsKey(it.number())) {
                free.add(it);
            } else {
                running.merge(it.request().caller(), 1, Integer::sum);
            }
        }
        while (true) {
            free.removeIf(it -> !hasRoomFor(it));
            if (free.isEmpty()) {
                break;
            }
            TaskQueue.Entry next =
                    Collections.min(
                            free,
                            Comparator.comparing(
                                    it -> running.getOrDefault(it.request().caller(), 0)));
            free.remove(next);
            running.merge(next.request().caller(), 1, Integer::sum);
            claim(next);
        }
        TaskSweep.beginIfDue(rows, queue, clock.instant());
    }

    /** An operation of a later version is left to the nodes that know it. */
    private boolean hasRoomFor(TaskQueue.Entry entry) {
        long inLane =
                runs.values().stream()
                        .filter(it -> it.entry().request().isBulk() == entry.request().isBulk())
                        .count();
        return inLane < TaskLimits.RUNNING_IN_LANE
                && services.get(Catalog.class).named(entry.request().operation()).isPresent();
    }

    private void claim(TaskQueue.Entry seen) {
        long number = seen.number();
        Optional<TaskRow> found = rows.find(number);
        if (found.isEmpty()) {
            dropIfAbandoned(seen);
            return;
        }
        if (isOfOriginal(found.get())) {
            return;
        }
        heartbeats.renew();
        Optional<String> node = Optional.of(heartbeats.node());
        Optional<TaskQueue.Entry> mine =
                rows.changeQueue(it -> it.assign(seen, node))
                        .find(number)
                        .filter(it -> it.node().equals(node));
        if (mine.isEmpty()) {
            return;
        }
        int claim = mine.get().claims();
        Optional<TaskRow> row =
                rows.change(number, it -> it.claim() < claim ? it.claimed(claim) : it);
        if (row.isEmpty() || row.get().state().hasEnded()) {
            ends.dequeue(number);
        } else if (row.get().isHeldBy(claim)) {
            var run = new Run(mine.get(), row.get(), rows, ends, heartbeats::isValid, services);
            runs.put(number, run);
            run.start(this::wake);
        }
    }

    /** Whether the task waited in a backup whose original may still run it. A resync ends that. */
    private boolean isOfOriginal(TaskRow row) {
        return !row.cancelRequested()
                && !row.state().hasEnded()
                && !row.work().operation().equals("account resync")
                && services.get(StoreCopy.class)
                        .since()
                        .filter(row.work().created()::isBefore)
                        .isPresent();
    }

    /** The node that was starting it has died. A failed row keeps it from writing one after all. */
    private void dropIfAbandoned(TaskQueue.Entry entry) {
        Instant now = clock.instant();
        if (now.isBefore(
                unwritten.computeIfAbsent(entry.number(), _ -> now).plus(TaskLimits.SILENCE))) {
            return;
        }
        var work =
                new TaskRow.Work(
                        entry.request().operation(),
                        new RawJson("{}"),
                        "",
                        Optional.empty(),
                        now,
                        Optional.empty(),
                        List.of(),
                        false);
        var failure =
                TaskRow.Failure.of(
                        MailError.UNAVAILABLE, "its node stopped while it was being started");
        if (rows.addIfAbsent(
                        ends.ended(
                                TaskRow.waiting(entry.number(), work),
                                TaskState.FAILED,
                                Optional.of(failure)))
                .state()
                .hasEnded()) {
            ends.dequeue(entry.number());
        }
    }

    /** Gives the tasks back to the queue, as far as they stop in time. */
    @Override
    public synchronized void close() {
        isClosed = true;
        wake();
        runs.values().forEach(it -> it.stop(Run.Stop.RELEASED));
        long end = System.nanoTime() + TaskLimits.STOP.toNanos();
        runs.values().removeIf(it -> it.awaitEnd(Duration.ofNanos(end - System.nanoTime())));
        if (runs.isEmpty()) {
            heartbeats.rest();
        }
    }
}
