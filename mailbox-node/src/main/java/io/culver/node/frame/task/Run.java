package io.culver.node.frame.task;

import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.runtime.Waits;
import io.culver.runtime.WritePermit;
import io.culver.runtime.schedule.Step;
import io.grpc.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The work of this node on one task, from its claim to its end or interruption. */
final class Run implements Continuation {
    private static final Logger log = LoggerFactory.getLogger(Run.class);

    /** Why it must stop. */
    enum Stop {
        CANCELLED,
        /** Its caller has lost rights. */
        REVOKED,
        /** The node stops. */
        RELEASED,
        /** Another node may have the task. */
        LOST
    }

    private final TaskQueue.Entry entry;
    private final TaskRow claimed;
    private final TaskRows rows;
    private final TaskEnds ends;
    private final BooleanSupplier isClaimValid;
    private final TaskEnvironment node;
    private final AtomicReference<@Nullable Stop> stop = new AtomicReference<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CountDownLatch over = new CountDownLatch(1);

    /** Cancels the calls that the operation is waiting for. */
    private final Context.CancellableContext calls = Context.ROOT.withCancellation();

    /** Null before the first progress of this run. */
    private volatile @Nullable Record latest;

    private volatile Optional<RawJson> point;
    private volatile boolean isContinued;

    /** With the rights by which the present attempt runs. */
    private volatile Caller runsFor = Caller.NOBODY;

    Run(
            TaskQueue.Entry entry,
            TaskRow claimed,
            TaskRows rows,
            TaskEnds ends,
            BooleanSupplier isClaimValid,
            TaskEnvironment node) {
        this.entry = entry;
        this.claimed = claimed;
        this.rows = rows;
        this.ends = ends;
        this.isClaimValid = isClaimValid;
        this.node = node;
        point = claimed.progress().point();
        isContinued = entry.claims() > 1;
    }

    TaskQueue.Entry entry() {
        return entry;
    }

    void start(Runnable atEnd) {
        Thread.ofVirtual()
                .name("task-" + entry.number())
                .start(() -> {
                    try {
                        work();
                    } catch (MailException e) {
                        log.atWarn()
                                .addKeyValue("task", entry.number())
                                .setCause(e)
                                .log("The end of a task was not stored; it will be continued");
                    } finally {
                        calls.close();
                        over.countDown();
                        atEnd.run();
                    }
                });
    }

    private void work() {
        if (claimed.cancelRequested()) {
            end(TaskState.CANCELLED, Optional.empty());
            return;
        }
        Optional<TaskRow.Failure> failure = attempts();
        Stop reason = stop.get();
        if (failure.isEmpty()) {
            end(TaskState.DONE, Optional.empty());
        } else if (reason == null) {
            end(TaskState.FAILED, failure);
        } else if (reason == Stop.REVOKED) {
            var denied =
                    TaskRow.Failure.of(MailError.PERMISSION_DENIED, "its caller has lost rights");
            end(TaskState.FAILED, Optional.of(denied));
        } else if (reason == Stop.CANCELLED) {
            end(TaskState.CANCELLED, Optional.empty());
        } else {
            rows.change(entry.number(), ifHeld(TaskRow::released));
            rows.changeQueueOf(entry.request().account(), it -> it.assign(entry, Optional.empty()));
        }
    }

    /**
     * Runs the operation, and again while a service is unavailable. Returns nothing if it succeeds.
     */
    private Optional<TaskRow.Failure> attempts() {
        if (claimed.crashes() >= TaskLimits.CRASHES) {
            return Optional.of(
                    TaskRow.Failure.of(
                            MailError.CANNOT,
                            "its node died " + TaskLimits.CRASHES + " times while it ran"));
        }
        for (int retry = 0; ; retry++) {
            try {
                node.background().execute(() -> calls.run(this::attempt));
                return Optional.empty();
            } catch (MailException e) {

                int most =
                        (latest == null && entry.claims() == 1) || e.has(Cause.FAILING_DISK)
                                ? TaskLimits.EARLY_RETRIES
                                : TaskLimits.RETRIES;
                if (!e.isTemporary()
                        || retry >= most
                        || Waits.within(
                                TaskLimits.FIRST_PAUSE.multipliedBy(1L << retry), stopped::await)) {
                    return Optional.of(
                            TaskRow.Failure.of(e.error(), String.valueOf(e.getMessage())));
                }
                isContinued = true;
            } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
                if (stop.get() == null) {
                    log.atError()
                            .addKeyValue("task", entry.number())
                            .setCause(e)
                            .log("Task failed unexpectedly");
                }
                return Optional.of(
                        new TaskRow.Failure(
                                Optional.empty(),
                                "a fault of Culver: see the log of its mailbox node"));
            }
        }
    }

    /** The caller may have lost rights since the start. */
    private void attempt() {
        Operation<?, ?> started =
                node.held()
                        .complete(
                                entry.number(),
                                TaskArguments.read(node.dispatcher(), claimed.work()));
        Operation<?, ?> operation =
                TaskArguments.following(started, claimed.work(), node.directory(), node.names());
        Caller caller =
                node.callers()
                        .byKey(claimed.work().caller())
                        .orElseThrow(() ->
                                new MailException(
                                        MailError.PERMISSION_DENIED,
                                        "its caller may no longer log in"));
        node.access().check(operation, caller);
        runsFor = caller;
        var permit = new WritePermit(this::requireClaim, () -> {});
        latest = permit.get(() -> node.dispatcher().run(operation, caller, this, this::report));
    }

    private void requireClaim() {
        checkClaim();
        if (stop.get() == Stop.LOST) {
            throw new MailException(MailError.UNAVAILABLE, "Another node continues the task");
        }
    }

    private void report(Record progress) {
        latest = progress;
        Step.requeue();
        requireRunning();
    }

    private void requireRunning() {
        checkClaim();
        if (stop.get() != null) {
            throw new CancellationException("the task was stopped");
        }
    }

    private void end(TaskState state, Optional<TaskRow.Failure> failure) {
        Record result = latest;
        if (state == TaskState.DONE && result != null && json(result).isEmpty()) {
            var tooBig =
                    TaskRow.Failure.of(
                            MailError.TOO_BIG,
                            "the work is done, but its result is too large to be kept");
            ends.change(
                    claimed, ifHeld(it -> ends.ended(it, TaskState.FAILED, Optional.of(tooBig))));
        } else {
            ends.change(claimed, ifHeld(it -> ends.ended(it, state, failure)));
        }
    }

    /** A change that also stores the progress, unless another node has the task. */
    private UnaryOperator<TaskRow> ifHeld(UnaryOperator<TaskRow> change) {
        return row ->
                row.isHeldBy(entry.claims())
                        ? change.apply(row.with(progress(row.progress())))
                        : row;
    }

    private TaskRow.Progress progress(TaskRow.Progress before) {
        Record result = latest;
        return new TaskRow.Progress(
                Optional.ofNullable(result).flatMap(Run::json).or(before::result),
                Optional.ofNullable(result).flatMap(Run::share).or(before::share),
                point);
    }

    private static Optional<Measurable.Share> share(Record result) {
        if (result instanceof Measurable it) {
            return Optional.of(it.share());
        }
        List<Long> counts =
                Stream.of("done", "total")
                        .<Object>flatMap(it -> Field.valuesOf(result, it).stream())
                        .filter(Number.class::isInstance)
                        .map(it -> ((Number) it).longValue())
                        .toList();
        return counts.size() == 2
                ? Optional.of(new Measurable.Share(counts.getFirst(), counts.getLast()))
                : Optional.empty();
    }

    private static Optional<RawJson> json(Record result) {
        return Optional.of(new RawJson(RecordJson.write(result)))
                .filter(it -> TaskArguments.fits(it, TaskLimits.RESULT_OCTETS));
    }

    /** Stores the progress if it is new, and notices a request to cancel. */
    private void save() {
        Optional<TaskRow> row = rows.change(entry.number(), ifHeld(it -> it));
        if (row.isEmpty() || !row.get().isHeldBy(entry.claims())) {
            stop(Stop.LOST);
        } else if (row.get().cancelRequested()) {
            stop(Stop.CANCELLED);
        }
    }

    /** As {@link #save}. A row that cannot be read must not hold up the other tasks. */
    void saveOrStop() {
        try {
            save();
        } catch (MailException failure) {
            if (!failure.has(Cause.MISSING_KEY)) {
                failure.rethrowUnless(MailError.CORRUPTION);
            }
            stop(Stop.LOST);
        }
    }

    /** A task can run for days, so it stops when its caller's rights end. */
    void checkRights() {
        try {
            if (node.callers().hasLostRights(runsFor)) {
                stop(Stop.REVOKED);
            }
        } catch (MailException failure) {
            log.atDebug()
                    .setCause(failure)
                    .log("Rights of a task not read; the next round retries");
        }
    }

    void checkClaim() {
        if (!isClaimValid.getAsBoolean()) {
            stop(Stop.LOST);
        }
    }

    /**
     * The first reason counts, unless the claim is lost. Threads are not interrupted: they may be
     * committing for others.
     */
    void stop(Stop reason) {
        stop.updateAndGet(first -> first == null || reason == Stop.LOST ? reason : first);
        stopped.countDown();
        calls.close();
    }

    boolean isOver() {
        return over.getCount() == 0;
    }

    boolean awaitEnd(Duration time) {
        return Waits.within(time, over::await);
    }

    @Override
    public boolean isContinued() {
        return isContinued;
    }

    @Override
    public <R extends Record> Optional<R> lastProgress(Class<R> type) {
        return progress(claimed.progress())
                .result()
                .map(it -> RecordJson.readResult(type, it.text()));
    }

    @Override
    public void keep(Record next) {
        var json = new RawJson(RecordJson.write(next));
        if (!TaskArguments.fits(json, TaskLimits.POINT_OCTETS)) {
            throw new IllegalArgumentException("resume point is too large: " + next.getClass());
        }
        point = Optional.of(json);
        save();
        requireRunning();
    }

    @Override
    public <P extends Record> Optional<P> kept(Class<P> type) {
        return point.map(it -> RecordJson.readResult(type, it.text()));
    }

    @Override
    public boolean hasLostClaim() {
        checkClaim();
        return stop.get() == Stop.LOST || stop.get() == Stop.RELEASED;
    }
}
