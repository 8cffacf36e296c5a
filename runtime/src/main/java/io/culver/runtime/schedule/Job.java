package io.culver.runtime.schedule;

import io.culver.runtime.RequestContext;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * A call or task that a node has accepted. Only its first step can be refused, so a refusal means
 * that nothing was done. Thread-safe.
 */
public final class Job {
    /** What a job is for. */
    public enum Kind {
        /** A command of a person, or a delivery. */
        COMMAND,
        /** Completes an earlier call. It is accepted even if the queue is slow. */
        SEQUEL,
        /** Sends messages or their rows, and changes nothing. */
        DOWNLOAD,
        /** Searches or sorts, and changes nothing. */
        SEARCH,
        /** Goes after commands, and is never refused. */
        BACKGROUND
    }

    final Workload node;
    final Kind kind;
    final long arrival;

    /** How many steps have begun. */
    final AtomicInteger steps = new AtomicInteger();

    final Object user;
    private final BooleanSupplier isCallerGone;

    Job(Workload node, Kind kind, Object user, BooleanSupplier isCallerGone) {
        this.node = node;
        this.kind = kind;
        this.user = user;
        this.isCallerGone = isCallerGone;
        this.arrival = node.scheduler.now();
    }

    boolean reads() {
        return kind == Kind.DOWNLOAD || kind == Kind.SEARCH;
    }

    /**
     * Waits for a slot and runs a step. Fails with {@code UNAVAILABLE} and a time to wait if the
     * first step gets none in time. A read ends when its caller has gone.
     */
    public void run(Runnable work) {
        var effort = new Effort(node.scheduler, user, isCallerGone);
        var step = new Step(this, effort);
        effort.step = step;
        Runnable read = () -> Effort.read(Effort.UNLIMITED, RequestContext.returningTrue(work));
        effort.run(() -> step.run(reads() ? read : work));
    }
}
