package io.culver.node.frame.task;

import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.MailError;
import io.culver.model.time.Clocks;
import io.culver.node.frame.api.RawJson;
import io.culver.runtime.Waits;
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
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Claims tasks for this node, and watches over those that run here. */
final class TaskRunner implements AutoCloseable {

    private final TaskRows rows;
    private final TaskEnds ends;
    private final TaskEnvironment environment;
    private final Heartbeats heartbeats;
    private final Clock clock;
    private final Semaphore woken = new Semaphore(0);
    private final AtomicBoolean isQueueChanged = new AtomicBoolean();
    private final Map<Long, Run> runs = new ConcurrentHashMap<>();
    private final UserQueues users;

    /** Since when entries of the queue have been without a row. */
    private final Map<Long, Instant> unwritten = new HashMap<>();

    private Instant queueRead = Instant.EPOCH;
    private volatile boolean isClosed;

    TaskRunner(TaskRows rows, TaskEnds ends, Heartbeats heartbeats, TaskEnvironment environment) {
        this.rows = rows;
        this.ends = ends;
        this.heartbeats = heartbeats;
        this.environment = environment;
        this.clock = environment.clock();
        this.users = new UserQueues(rows, heartbeats);
    }

    UserQueues users() {
        return users;
    }

    String node() {
        return heartbeats.node();
    }

    /** A user's waiting tasks count as one. */
    private OpenTasks ofUsers() {
        return new OpenTasks(
                runs.values().stream()
                        .filter(it -> !it.isOver() && it.entry().request().account().isPresent())
                        .count(),
                users.size());
    }

    /** The tasks of all nodes. */
    OpenTasks open(Predicate<TaskQueue.Entry> counts) {
        TaskQueue queue = rows.queue();
        return heartbeats
                .ofUsers(queue)
                .reduce(OpenTasks.of(queue, counts).plus(ofUsers()), OpenTasks::plus);
    }

    /**
     * Urgent, because claims must be renewed in time. The tasks themselves go after people's
     * commands.
     */
    Round round() {
        return Round.every(TaskLimits.SAVE, "tasks", this::pass)
                .urgent()
                .waitingBy(this::awaitWake);
    }

    /** Makes the next pass begin now, and read the queue. */
    void wake() {
        isQueueChanged.set(true);
        woken.release();
    }

    private void awaitWake(Duration time) {
        if (Waits.within(time, woken::tryAcquire)) {
            woken.drainPermits();
        }
        if (isClosed) {
            throw new CancellationException("The node is stopping");
        }
    }

    private synchronized void pass(Pass pass) {
        saveRuns();
        boolean isDue =
                Duration.between(queueRead, Clocks.monotonic(clock).instant())
                                .abs()
                                .compareTo(TaskLimits.ROUND)
                        >= 0;
        if (isQueueChanged.getAndSet(false) || isDue || runs.isEmpty()) {
            claimWaiting();
        }
        if (runs.isEmpty()) {
            pass.nextAfter(TaskLimits.ROUND);
        }
    }

    /** Renews the claims of the tasks that run here, and stores their progress. */
    synchronized void saveRuns() {
        for (Run run : List.copyOf(runs.values())) {
            if (run.isOver()) {
                runs.remove(run.entry().number());
                run.entry().request().account().ifPresent(users::add); // it may have been released
            }
        }
        if (!isClosed && !runs.isEmpty()) {
            runs.values().forEach(Run::checkClaim);
            heartbeats.renew(ofUsers());
            runs.values().forEach(Run::saveOrStop);
            runs.values().forEach(Run::checkRights);
        }
    }

    /** Reads the queue, and starts the tasks for which this node has room. */
    synchronized void claimWaiting() {
        if (!isClosed) {
            queueRead = Clocks.monotonic(clock).instant();
            TaskQueue queue = rows.queue();
            environment.held().keepOnlyOf(queue);
            Set<String> silent = heartbeats.silent(queue);
            unwritten.values().removeIf(queueRead.minus(TaskLimits.SWEEP)::isAfter);
            users.adopt(queue, silent);
            claimFrom(queue, silent);
            claimOfUsers();
            if (runs.values().stream().allMatch(it -> it.entry().request().account().isEmpty())) {
                users.restIfIdle(queue);
            }
            if (users.size() > 0) {
                heartbeats.renew(ofUsers());
            } else if (runs.isEmpty()) {
                heartbeats.rest();
            }
        }
    }

    /** Callers with fewer running tasks come first. */
    private void claimFrom(TaskQueue queue, Set<String> silent) {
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
            if (running.merge(next.request().caller(), 1, Integer::sum) > 1) {
                claimOfUsers();
            }
            if (hasRoomFor(next)) {
                claim(next);
            }
        }
    }

    private void claimOfUsers() {
        for (int left = users.size(); left > 0 && hasRoom(false); left--) {
            claimOfUser(users.take());
        }
    }

    /** Starts one task of an account, which gets another turn if more of them wait. */
    private void claimOfUser(String account) {
        boolean hasMore = true;
        try {
            List<TaskQueue.Entry> free =
                    rows.queueOf(Optional.of(account)).open().stream()
                            .filter(it ->
                                    !runs.containsKey(it.number())
                                            && it.node().filter(this::isOtherHolder).isEmpty())
                            .toList();
            for (TaskQueue.Entry it : free) {
                if (hasRoomFor(it)) {
                    claim(it);
                }
                if (runs.containsKey(it.number())) {
                    break;
                }
            }
            hasMore = free.stream().anyMatch(it -> !runs.containsKey(it.number()));
        } finally {
            if (hasMore) {
                users.add(account);
            }
        }
    }

    /** Reads the holders after the claim, as the node may just have become one. */
    private boolean isOtherHolder(String node) {
        return !node.equals(heartbeats.node()) && rows.queue().holders().contains(node);
    }

    private boolean hasRoom(boolean isBulk) {
        return runs.values().stream().filter(it -> it.entry().request().isBulk() == isBulk).count()
                < TaskLimits.RUNNING_IN_LANE;
    }

    /** An operation of a later version is left to the nodes that know it. */
    private boolean hasRoomFor(TaskQueue.Entry entry) {
        return hasRoom(entry.request().isBulk())
                && environment.dispatcher().named(entry.request().operation()).isPresent();
    }

    private void claim(TaskQueue.Entry seen) {
        long number = seen.number();
        rows.deleteIfDamaged(number); // the task then fails, instead of holding up the queue
        Optional<TaskRow> found = rows.findIfSound(number);
        if (found.isEmpty()) {
            if (!rows.isLocked(number)) {
                dropIfAbandoned(seen);
            }
            return;
        }
        if (isOfOriginal(found.get())) {
            return;
        }
        heartbeats.renew(ofUsers());
        Optional<String> node = Optional.of(heartbeats.node());
        Optional<TaskQueue.Entry> mine =
                rows.changeQueueOf(seen.request().account(), it -> it.assign(seen, node))
                        .find(number)
                        .filter(it -> it.node().equals(node));
        if (mine.isEmpty()) {
            return;
        }
        int claim = mine.get().claims();
        Optional<TaskRow> row =
                rows.change(number, it -> it.claim() < claim ? it.claimed(claim) : it);
        if (row.isEmpty() || row.get().state().hasEnded()) {
            ends.dequeue(seen.request().account(), number);
        } else if (row.get().isHeldBy(claim)) {
            var run = new Run(mine.get(), row.get(), rows, ends, heartbeats.claim(), environment);
            runs.put(number, run);
            run.start(this::wake);
        }
    }

    /** Whether the task waited in a backup whose original may still run it. A resync ends that. */
    private boolean isOfOriginal(TaskRow row) {
        return !row.cancelRequested()
                && !row.state().hasEnded()
                && !row.work().operation().equals("account resync")
                && environment.copy().since().filter(row.work().created()::isBefore).isPresent();
    }

    /** The node that was starting it has died. A failed row keeps it from writing one after all. */
    private void dropIfAbandoned(TaskQueue.Entry entry) {
        Instant now = Clocks.monotonic(clock).instant();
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
                        MailError.UNAVAILABLE,
                        "its node stopped while it was being started, or its record was damaged");
        if (rows.addIfAbsent(
                        ends.ended(
                                TaskRow.waiting(entry.number(), work),
                                TaskState.FAILED,
                                Optional.of(failure)))
                .state()
                .hasEnded()) {
            ends.dequeue(entry.request().account(), entry.number());
        }
    }

    /** Gives the tasks back to the queue, as far as they stop in time. */
    @Override
    public synchronized void close() {
        isClosed = true;
        wake();
        runs.values().forEach(it -> it.stop(Run.Stop.RELEASED));
        runs.values().forEach(it -> it.entry().request().account().ifPresent(users::add));
        long end = System.nanoTime() + TaskLimits.STOP.toNanos();
        runs.values().removeIf(it -> it.awaitEnd(Duration.ofNanos(end - System.nanoTime())));
        if (runs.isEmpty()) {
            users.leave();
            heartbeats.rest();
        }
    }
}
