package io.culver.mailbox.work;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.function.Supplier;

/**
 * The step of a job that a thread runs. On threads that run none, the static methods only run their
 * argument.
 */
public final class Step {
    private static final ScopedValue<Step> CURRENT = ScopedValue.newInstance();

    private final Job job;
    private boolean hasSlot;
    private long since;
    private long counted;

    Step(Job job) {
        this.job = job;
    }

    void run(Runnable work) {
        enter();
        try {
            ScopedValue.where(CURRENT, this).run(work);
        } finally {
            leave(0);
        }
    }

    private void enter() {
        job.enter();
        hasSlot = true;
        since = System.nanoTime();
    }

    private void leave(long octets) {
        if (hasSlot) {
            hasSlot = false;
            job.leave(System.nanoTime() - since, counted + octets);
            counted = 0;
        }
    }

    private static boolean isRunning() {
        return CURRENT.isBound() && CURRENT.get().hasSlot;
    }

    /** Whether this thread does background work. */
    public static boolean isBackground() {
        return CURRENT.isBound() && CURRENT.get().job.isBackground();
    }

    /** Whether this thread sends messages or their rows to a caller. */
    public static boolean isDownload() {
        return CURRENT.isBound() && CURRENT.get().job.isDownload();
    }

    /** The task as a further step of this thread's job, for another thread. */
    public static Runnable next(Runnable task) {
        if (!CURRENT.isBound()) {
            return task;
        }
        Job job = CURRENT.get().job;
        return () -> job.run(task);
    }

    /**
     * Ends the step, waits without a slot, and begins the next step in its turn.
     *
     * @param octets that the step has produced
     */
    public static void pause(long octets, Runnable wait) {
        if (!isRunning()) {
            wait.run();
            return;
        }
        Step step = CURRENT.get();
        step.leave(octets);
        wait.run();
        step.enter();
    }

    /** Counts octets that the step has produced. */
    public static void count(long octets) {
        if (isRunning()) {
            CURRENT.get().counted += octets;
        }
    }

    /** Lets work that waits go first. */
    public static void giveWay() {
        pause(0, () -> {});
    }

    /**
     * Waits for work elsewhere, which may itself need a slot. The time counts for the account's
     * budget. The step then continues at once, as it may hold what others with slots wait for.
     */
    @CanIgnoreReturnValue
    public static <T> T elsewhere(Supplier<T> wait) {
        if (!isRunning()) {
            return wait.get();
        }
        Step step = CURRENT.get();
        step.job.slots().release(System.nanoTime() - step.since);
        try {
            return wait.get();
        } finally {
            step.job.slots().takeAtOnce();
            step.since = System.nanoTime();
        }
    }
}
