package io.culver.mailbox.work;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.model.AccountId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Decides which work a node accepts, and in which order it runs. Thread-safe. */
public final class Workload {
    /** Shares are kept for accounts that were used this recently. */
    private static final Duration SHARE_KEPT = Duration.ofSeconds(30);

    private final int count;
    private final double readingRate;
    private final WorkSlots slots;
    private final Share background;
    private final Share anonymous;
    private final Counter delayed;
    private final Cache<AccountId, Share> shares =
            Caffeine.newBuilder().expireAfterAccess(SHARE_KEPT).executor(Runnable::run).build();

    /** The share of the latest command that was within its budget, and the command's time. */
    private @Nullable Share latest;

    private long latestAt = System.nanoTime() - WorkLimits.OTHERS_ACTIVE.toNanos();

    /** The time of the latest such command of another share. */
    private long otherAt = latestAt;

    public Workload(int cores, MeterRegistry meters) {
        count = Math.max(WorkLimits.LEAST_SLOTS, cores * WorkLimits.SLOTS_PER_CORE);
        readingRate = (double) cores / WorkLimits.CORES_PER_READER;
        slots = new WorkSlots(count);
        background = new Share(count / 4, readingRate);
        anonymous = newShare();
        delayed = meters.counter("culver_work_delay_seconds_total");
        Gauge.builder("culver_work_running", slots, WorkSlots::taken).register(meters);
        Gauge.builder("culver_work_waiting", slots, WorkSlots::waiting).register(meters);
    }

    private Share newShare() {
        return new Share(count / 2, readingRate);
    }

    /** Fails with {@code UNAVAILABLE} and a time to wait if the node accepts no new commands. */
    public void requireRoom() {
        if (slots.isFull() || slots.isOverloaded(System.nanoTime())) {
            throw MailboxLimit.OVERLOAD.refusal(WorkLimits.QUEUE);
        }
    }

    /**
     * Accepts a call, or fails like {@link #requireRoom}.
     *
     * @param user whose share it uses; calls without one have a share together
     * @param time until its caller gives up
     */
    public Job accept(Job.Kind kind, Optional<AccountId> user, Duration time) {
        if (kind == Job.Kind.BACKGROUND) {
            return new Job(this, kind, background, time);
        }
        Share share = user.map(it -> shares.get(it, _ -> newShare())).orElse(anonymous);
        if (share.isFull()) {
            throw MailboxLimit.ACCOUNT_CALLS.refusal(WorkLimits.QUEUE);
        }
        if (kind != Job.Kind.SEQUEL || slots.isFull()) {
            requireRoom();
        }
        long now = System.nanoTime();
        if (user.isPresent() && !share.reading().isExceeded(now)) {
            noteCommand(share, now);
        }
        return new Job(this, kind, share, time);
    }

    /** These threads, with each task as background work. */
    public Executor inBackground(Executor threads) {
        return task ->
                threads.execute(
                        () -> accept(Job.Kind.BACKGROUND, Optional.empty(), SHARE_KEPT).run(task));
    }

    private synchronized void noteCommand(Share share, long now) {
        if (!share.equals(latest)) {
            otherAt = latestAt;
            latest = share;
        }
        latestAt = now;
    }

    /** Whether an account with another share, and within its budget, has just sent a command. */
    synchronized boolean hasOthersThan(Share share) {
        long at = share.equals(latest) ? otherAt : latestAt;
        return System.nanoTime() - at < WorkLimits.OTHERS_ACTIVE.toNanos();
    }

    WorkSlots slots() {
        return slots;
    }

    void countDelay(long nanos) {
        delayed.increment((double) nanos / 1e9);
    }
}
