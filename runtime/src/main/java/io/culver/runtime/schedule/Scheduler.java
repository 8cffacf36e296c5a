package io.culver.runtime.schedule;

import com.sun.management.OperatingSystemMXBean;
import io.culver.runtime.RequestContext;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Shares the cores of a process among its long requests, and keeps the accounts' shares.
 *
 * <p>Java runs virtual threads in the order in which they became ready. A request that gives way
 * needs a turn to enter that queue again, and there is one turn for each core. So a cheap command
 * finds only about one long request for each core ahead of it, however many there are. The turn
 * ends when the request has a core again. Therefore nobody holds one while they wait for a client
 * or the store, and no core is idle while a request waits here. Thread-safe. ADR 0111
 */
public final class Scheduler {
    /** {@code Thread.yield} would let a long request keep its core while new ones wait. */
    private static final Duration LEAST_PAUSE = Duration.ofNanos(20_000);

    /** A request that has found no turn in this time continues without. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Each slice ages a request by this much. The younger one is, the sooner it continues. */
    static final Duration AGE_OF_SLICE = Duration.ofMillis(100);

    /** A request that is held back gets one slice of one core in this time: a thousandth. */
    private static final Duration HELD_BACK = Effort.SLICE.multipliedBy(1000);

    public static final VirtualThreadSchedulerMXBean CARRIERS =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);

    public static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private static final int CORES = Runtime.getRuntime().availableProcessors();

    public static final Scheduler OF_THIS_PROCESS =
            new Scheduler(
                    CORES,
                    System::nanoTime,
                    SYSTEM::getProcessCpuTime,
                    Scheduler::areCoresShort,
                    LockSupport::parkNanos);

    final int cores;
    final Turns turns;
    final LongAdder progress = new LongAdder();
    private final LongSupplier clock;
    private final BooleanSupplier isCoreWanted;
    private final LongConsumer pause;
    private final OtherProcesses others;
    private final LongAdder delayed = new LongAdder();
    private final Map<Object, Share> shares = new ConcurrentHashMap<>();

    /**
     * @param isCoreWanted whether a thread of this process waits for a core
     * @param pause frees the core for some nanoseconds, and then queues behind such threads
     */
    Scheduler(
            int cores,
            LongSupplier clock,
            LongSupplier processorTime,
            BooleanSupplier isCoreWanted,
            LongConsumer pause) {
        this.cores = cores;
        this.clock = clock;
        this.isCoreWanted = isCoreWanted;
        this.pause = pause;
        this.turns = new Turns(cores);
        this.others = new OtherProcesses(cores, processorTime, now());
    }

    /** A thread on a spare carrier waits for a core, too, though in the system's queue. */
    private static boolean areCoresShort() {
        return CARRIERS.getQueuedVirtualThreadCount() > 0
                || CARRIERS.getMountedVirtualThreadCount() > CORES;
    }

    /** Counts up whenever a request begins, or offers to give way. */
    public long progress() {
        return progress.sum();
    }

    /** For how long requests that gave way have waited for a core. */
    public Duration delayed() {
        return Duration.ofNanos(delayed.sum());
    }

    long now() {
        return clock.getAsLong();
    }

    /** Lets work go first that waits for a core, for a request that has had this many slices. */
    void giveWay(Share share, long slices) {
        progress.increment();
        long age = Math.min(slices * AGE_OF_SLICE.toNanos(), Share.LONGEST_DEBT.toNanos());
        // No queue reaches into other processes, so only a pause can leave them a core.
        boolean holdsBack = others.areWaiting(now(), turns.waiting() > 0) && share.isCrowded();
        long heldBack = holdsBack ? Math.min(age, HELD_BACK.toNanos() / cores) : 0;
        // A platform thread may serve the network, and the system interrupts it anyway.
        if (Thread.currentThread().isVirtual() && (heldBack > 0 || isCoreWanted.getAsBoolean())) {
            long lag = share.debt() + age / 4;
            Step.elsewhere(RequestContext.returningTrue(() -> awaitCore(heldBack, lag)));
        }
    }

    private void awaitCore(long heldBack, long lag) {
        long since = now();
        if (heldBack > 0) {
            pause.accept(heldBack);
        }
        boolean hasTurn = turns.take(now(), since + lag, PATIENCE.toNanos());
        pause.accept(LEAST_PAUSE.toNanos());
        if (hasTurn) {
            turns.release();
        }
        delayed.add(now() - since);
    }

    /** Returns the user's share, which is kept until all that have joined it have left. */
    Share join(Object user) {
        return shares.compute(
                user,
                (_, known) -> {
                    Share share = known == null ? new Share(cores, clock) : known;
                    share.requests.incrementAndGet();
                    return share;
                });
    }

    void leave(Object user) {
        shares.computeIfPresent(
                user, (_, share) -> share.requests.decrementAndGet() == 0 ? null : share);
    }

    Optional<Share> find(Object user) {
        return Optional.ofNullable(shares.get(user));
    }
}
