package io.culver.runtime.schedule;

import io.culver.model.AccountId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/** The slots of a mailbox node, and the decision which calls it accepts. Thread-safe. ADR 0043 */
public final class Workload {
    /** New commands are refused if they would wait longer than this for a slot. */
    public static final Duration QUEUE = Duration.ofSeconds(2);

    /** Background work goes after all commands that arrive up to this much later. */
    public static final Duration BACKGROUND_DELAY = Duration.ofSeconds(2);

    /** How many calls may wait for each slot of the node, or of an account. */
    static final int WAITING_PER_SLOT = 16;

    final Scheduler scheduler;
    final Turns slots;

    /** The nanoseconds for which calls have waited for a cap of their own account. */
    final LongAdder delayed = new LongAdder();

    private final int count;

    /** These two stand for users: all background work has one share, and so have calls without. */
    private final Object background = new Object();

    private final Object anonymous = new Object();

    /** The moving average of the nanoseconds for which a slot is held. */
    private final AtomicLong usual = new AtomicLong();

    public Workload(Scheduler scheduler) {
        this.scheduler = scheduler;
        count = slots(scheduler.cores);
        slots = new Turns(count);
    }

    /** Most calls wait for the store. The half of the smallest node fills a commit. */
    public static int slots(int cores) {
        return Math.max(128, 32 * cores);
    }

    public int running() {
        return slots.taken();
    }

    public int waiting() {
        return slots.waiting();
    }

    public Duration delayed() {
        return Duration.ofNanos(delayed.sum());
    }

    /** Fails with {@code UNAVAILABLE} and a time to wait if the node accepts no new commands. */
    public void requireRoom() {
        long expected = Math.max(slots.overdue(scheduler.now()), waiting() * usual.get() / count);
        if (isFull() || expected > QUEUE.toNanos()) {
            throw WorkLimit.OVERLOAD.refusal();
        }
    }

    private boolean isFull() {
        return waiting() >= count * WAITING_PER_SLOT;
    }

    /** Accepts a call that uses this user's share, or fails like {@link #requireRoom}. */
    public Job accept(Job.Kind kind, Optional<AccountId> account, BooleanSupplier isCallerGone) {
        if (kind == Job.Kind.BACKGROUND) {
            return new Job(this, kind, background, isCallerGone);
        }
        Object user = account.isPresent() ? account.get() : anonymous;
        if (scheduler.find(user).map(Share::waiting).orElse(0) >= count / 2 * WAITING_PER_SLOT) {
            throw WorkLimit.ACCOUNT_CALLS.refusal();
        }
        if (kind != Job.Kind.SEQUEL || isFull()) {
            requireRoom();
        }
        return new Job(this, kind, user, isCallerGone);
    }

    /** These threads, with each task as background work. */
    public Executor inBackground(Executor threads) {
        return task ->
                threads.execute(
                        () -> accept(Job.Kind.BACKGROUND, Optional.empty(), () -> false).run(task));
    }

    void release(long heldNanos) {
        long held = Math.min(heldNanos, QUEUE.toNanos()); // one long step is no overload
        usual.updateAndGet(it -> it + (held - it) / count);
        slots.release();
    }
}
