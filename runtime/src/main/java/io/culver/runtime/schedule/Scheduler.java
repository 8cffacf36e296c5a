package io.culver.runtime.schedule;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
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

    public static final VirtualThreadSchedulerMXBean CARRIERS =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);

    /** Platform threads never pause: the system shares the cores among them. */
    public static final Scheduler OF_THIS_PROCESS =
            new Scheduler(
                    Runtime.getRuntime().availableProcessors(),
                    System::nanoTime,
                    () ->
                            Thread.currentThread().isVirtual()
                                    && CARRIERS.getQueuedVirtualThreadCount() > 0,
                    () -> LockSupport.parkNanos(LEAST_PAUSE.toNanos()));

    final int cores;
    final LongAdder progress = new LongAdder();
    final BooleanSupplier isCoreWanted;
    private final LongSupplier clock;
    private final Runnable requeue;
    private final Turns turns;
    private final LongAdder delayed = new LongAdder();
    private final Map<Object, Share> shares = new ConcurrentHashMap<>();

    /**
     * @param isCoreWanted whether a thread waits for a core that the calling thread could free
     * @param requeue lets the threads run that wait for a core
     */
    Scheduler(int cores, LongSupplier clock, BooleanSupplier isCoreWanted, Runnable requeue) {
        this.cores = cores;
        this.clock = clock;
        this.isCoreWanted = isCoreWanted;
        this.requeue = requeue;
        this.turns = new Turns(cores);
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

    /** Frees the calling thread's core, and returns when it has one again. */
    void awaitCore(long lag) {
        long since = now();
        boolean hasTurn = turns.take(since, since + lag, PATIENCE.toNanos());
        requeue.run();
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
                    share.users++;
                    return share;
                });
    }

    void leave(Object user) {
        shares.computeIfPresent(user, (_, share) -> --share.users == 0 ? null : share);
    }

    Optional<Share> find(Object user) {
        return Optional.ofNullable(shares.get(user));
    }
}
