package io.culver.runtime.schedule;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The slots that a thread holds for a job: one of its account, and one of the node. On threads that
 * hold none, the static methods only run their argument.
 */
public final class Step {
    /** An accepted call is refused after this wait, well before its caller's deadline. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    /** For this many steps, a call keeps its position. After them, it counts as long. */
    static final int FIRST_STEPS = 4;

    private final Job job;
    private final Effort effort;
    private final List<Turns> ofAccount = new ArrayList<>(2);
    private boolean hasSlot;
    private long since;

    Step(Job job, Effort effort) {
        this.job = job;
        this.effort = effort;
    }

    private static Optional<Step> current() {
        return Effort.current().map(it -> it.step);
    }

    /** Whether this thread runs a job of this kind. */
    public static boolean isOf(Job.Kind kind) {
        return current().filter(it -> it.job.kind == kind).isPresent();
    }

    /** The user whom this thread's job is charged to, if it runs one. */
    public static Optional<Object> user() {
        return current().map(it -> it.job.user);
    }

    /** The task as a further step of this thread's job, for another thread. */
    public static Runnable next(Runnable task) {
        Optional<Step> step = current();
        return step.isEmpty() ? task : () -> step.get().job.run(task);
    }

    /** Ends the step, waits without a slot, and begins the next step in its turn. */
    public static void pause(Runnable wait) {
        Optional<Step> running = current().filter(it -> it.hasSlot);
        running.ifPresent(Step::leave);
        wait.run();
        running.ifPresent(Step::enter);
        Effort.current().ifPresent(Effort::skipWait);
    }

    /** Ends the step, and begins the next one behind the work that waits for a slot. */
    public static void requeue() {
        pause(() -> {});
    }

    /**
     * Waits for work elsewhere, which may itself need a slot. The step may hold what others with
     * slots wait for, so it then takes the node's slot at once. For the same reason, only a read
     * gives up the slot of its account.
     */
    @CanIgnoreReturnValue
    public static <T> T elsewhere(Supplier<T> wait) {
        Optional<Step> running = current().filter(it -> it.hasSlot);
        running.ifPresent(Step::suspend);
        try {
            return wait.get();
        } finally {
            running.ifPresent(Step::resume);
            Effort.current().ifPresent(Effort::skipWait);
        }
    }

    /** Runs a query at the search nodes, as soon as the account has few enough others there. */
    public static <T> T atSearchNodes(Supplier<T> query) {
        Step step = current().orElse(null);
        if (step == null) {
            return query.get();
        }
        Turns queries = step.effort.share().queries;
        return elsewhere(() -> {
            step.require(step.await(queries, Turns.FOR_EVER), WorkLimit.ACCOUNT_CALLS);
            try {
                return query.get();
            } finally {
                queries.release();
            }
        });
    }

    void run(Runnable work) {
        try {
            enter();
            work.run();
        } finally {
            leave();
        }
    }

    private void enter() {
        if (Thread.currentThread().isInterrupted()) {
            throw MailException.interrupted();
        }
        boolean isFirst = job.steps.getAndIncrement() == 0 && job.kind != Job.Kind.BACKGROUND;
        long patience = isFirst ? PATIENCE.toNanos() : Turns.FOR_EVER;
        long begin = now();
        require(takeOfAccount(patience), WorkLimit.ACCOUNT_CALLS);
        long now = now();
        require(
                job.node.slots.take(now, position(now), patience - (now - begin)),
                WorkLimit.OVERLOAD);
        hasSlot = true;
        since = now();
    }

    private void require(boolean hasTurn, WorkLimit limit) {
        if (!hasTurn) {
            throw Thread.currentThread().isInterrupted()
                    ? MailException.interrupted()
                    : limit.refusal();
        }
    }

    private boolean takeOfAccount(long patience) {
        Share share = effort.share();
        for (Turns turns :
                isLong() ? List.of(share.longSlots, share.slots) : List.of(share.slots)) {
            if (!await(turns, patience)) {
                return false;
            }
            ofAccount.add(turns);
        }
        return true;
    }

    /** Waits for one of the account's caps. */
    private boolean await(Turns turns, long patience) {
        long now = now();
        if (turns.take(now, now, 0)) {
            return true;
        }
        boolean hasTurn = turns.take(now, position(now), patience);
        job.node.delayed.add(job.kind == Job.Kind.BACKGROUND ? 0 : now() - now);
        return hasTurn;
    }

    private boolean isLong() {
        return job.kind == Job.Kind.BACKGROUND || job.steps.get() > FIRST_STEPS || effort.isLong();
    }

    private long position(long now) {
        if (job.kind == Job.Kind.BACKGROUND) {
            return now + Workload.BACKGROUND_DELAY.toNanos();
        }
        return isLong() ? now + effort.share().debt() : job.arrival;
    }

    private void suspend() {
        releaseOfNode();
        if (job.reads()) {
            releaseOfAccount();
        }
    }

    /** Never fails, as the wait may have taken something that the caller must release. */
    private void resume() {
        if (job.reads()) {
            var _ = takeOfAccount(Turns.FOR_EVER); // an interrupted read is about to end
        }
        job.node.slots.takeAtOnce();
        hasSlot = true;
        since = now();
    }

    private void leave() {
        releaseOfNode();
        releaseOfAccount();
    }

    private void releaseOfNode() {
        if (hasSlot) {
            hasSlot = false;
            job.node.release(now() - since);
        }
    }

    private void releaseOfAccount() {
        ofAccount.forEach(Turns::release);
        ofAccount.clear();
    }

    private long now() {
        return effort.scheduler.now();
    }
}
