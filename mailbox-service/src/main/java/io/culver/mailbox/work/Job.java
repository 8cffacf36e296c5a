package io.culver.mailbox.work;

import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A call or task that a node has accepted. Only its first step can be refused, so a refusal means
 * that nothing was done. Thread-safe.
 */
public final class Job {
    private static final long FOR_EVER = Long.MAX_VALUE;

    /** What a job is for. */
    public enum Kind {
        /** A command of a person, or a delivery. */
        COMMAND,
        /** Completes an earlier call. It is accepted even if the queue is slow. */
        SEQUEL,
        /** Waits for the account's budget before each response. */
        DOWNLOAD,
        /** Waits for the account's budget only at its start, as it holds turns later. */
        SEARCH,
        /** Goes after commands, and is never refused. */
        BACKGROUND
    }

    private final Workload node;
    private final Kind kind;
    private final Share share;
    private final long arrival = System.nanoTime();
    private final long halfTime;
    private final AtomicInteger steps = new AtomicInteger();

    Job(Workload node, Kind kind, Share share, Duration time) {
        this.node = node;
        this.kind = kind;
        this.share = share;
        this.halfTime = arrival + time.toNanos() / 2;
    }

    /**
     * Waits for a slot and runs a step. Fails with {@code UNAVAILABLE} and a time to wait if the
     * first step gets none in time.
     */
    public void run(Runnable work) {
        new Step(this).run(work);
    }

    boolean isBackground() {
        return kind == Kind.BACKGROUND;
    }

    boolean isDownload() {
        return kind == Kind.DOWNLOAD;
    }

    WorkSlots slots() {
        return node.slots();
    }

    /** Whether it is a download or a search, which changes nothing. */
    public boolean reads() {
        return kind == Kind.DOWNLOAD || kind == Kind.SEARCH;
    }

    /** Takes all that a step needs, or nothing. */
    void enter() {
        int step = steps.getAndIncrement();
        boolean hasSlot = false;
        try {
            if (reads()) {
                boolean waits = step == 0 || kind == Kind.DOWNLOAD;
                long patience = halfTime - System.nanoTime();
                node.countDelay(
                        share.beginReading(patience, () -> waits && node.hasOthersThan(share)));
            }
            takeSlot(step);
            hasSlot = true;
        } catch (InterruptedException _) {
            throw MailException.interrupted();
        } finally {
            if (!hasSlot) {
                endReading(0);
            }
        }
    }

    private void takeSlot(int step) throws InterruptedException {
        long since = System.nanoTime();
        long patience = step == 0 && !isBackground() ? WorkLimits.PATIENCE.toNanos() : FOR_EVER;
        if (!share.take(patience)) {
            throw MailboxLimit.ACCOUNT_CALLS.refusal(WorkLimits.QUEUE);
        }
        boolean hasSlot = false;
        try {
            long now = System.nanoTime();
            hasSlot = slots().take(position(step, now), patience - (now - since));
        } finally {
            if (!hasSlot) {
                share.release();
            }
        }
        if (!hasSlot) {
            throw MailboxLimit.OVERLOAD.refusal(WorkLimits.QUEUE);
        }
    }

    private long position(int step, long now) {
        if (isBackground()) {
            return now + WorkLimits.BACKGROUND_DELAY.toNanos();
        }
        return step < WorkLimits.FIRST_STEPS ? arrival : now;
    }

    /** Returns what {@link #enter} took. */
    void leave(long heldNanos, long octets) {
        slots().release(heldNanos);
        share.release();
        endReading(octets);
    }

    private void endReading(long octets) {
        if (reads()) {
            share.reading().end(octets, System.nanoTime());
        }
    }
}
