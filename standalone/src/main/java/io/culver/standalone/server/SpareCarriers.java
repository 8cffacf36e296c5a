package io.culver.standalone.server;

import io.culver.runtime.schedule.Scheduler;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Adds carriers for virtual threads while all are taken by work that does not give way, such as a
 * library's. The system then shares the processor among them, so that other requests go on. ADR
 * 0111
 */
final class SpareCarriers implements AutoCloseable {
    private static final Duration BUSY_CHECK = Duration.ofMillis(10);

    private static final Duration IDLE_CHECK = Duration.ofMillis(50);

    /** A carrier is added once the process has computed for this long without progress. */
    private static final Duration STALL = Duration.ofMillis(20);

    /**
     * Carriers that do not compute are blocked, or wait for a core. More of them help only in the
     * first case, and make the second worse, so such a stall must last much longer.
     */
    private static final Duration IDLE_STALL = Duration.ofMillis(500);

    /** After this time without a stall, one is taken back, or long requests would keep it busy. */
    private static final Duration KEPT = Duration.ofSeconds(1);

    /** Two users with all their requests of JMAP, and as many again. */
    private static final int MOST = 32;

    /** Servers of one JVM share its scheduler. */
    private static final VirtualThreadSchedulerMXBean SCHEDULER = Scheduler.CARRIERS;

    private static final int USUAL = SCHEDULER.getParallelism();

    private final LongSupplier progress;
    private final Thread thread =
            Thread.ofPlatform().name("spare-carriers").daemon().unstarted(this::watch);
    private volatile int added;

    /**
     * @param progress changes whenever a request begins or gives way
     */
    SpareCarriers(LongSupplier progress) {
        this.progress = progress;
        thread.start();
    }

    int added() {
        return added;
    }

    private void watch() {
        long seen = 0;
        long stalledSince = System.nanoTime();
        long usedBefore = Scheduler.SYSTEM.getProcessCpuTime();
        long lastChange = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            boolean areAllTaken =
                    SCHEDULER.getMountedVirtualThreadCount() >= SCHEDULER.getParallelism();
            long now = progress.getAsLong();
            // Under an overload of short requests, threads wait too, but more carriers would not
            // help.
            boolean isStalled =
                    areAllTaken && now == seen && SCHEDULER.getQueuedVirtualThreadCount() > 0;
            seen = now;
            long used = Scheduler.SYSTEM.getProcessCpuTime();
            if (!isStalled) {
                stalledSince = System.nanoTime();
                usedBefore = used;
            }
            boolean isDue =
                    used - usedBefore >= STALL.toNanos()
                            || System.nanoTime() - stalledSince >= IDLE_STALL.toNanos();
            if (isStalled && isDue && added < MOST) {
                stalledSince = System.nanoTime();
                usedBefore = used;
                change(1);
                lastChange = System.nanoTime();
            } else if (added > 0 && System.nanoTime() - lastChange > KEPT.toNanos()) {
                change(-1);
                lastChange = System.nanoTime();
            }
            if (added > 0) {
                startMissingCarrier();
            }
            LockSupport.parkNanos((areAllTaken || added > 0 ? BUSY_CHECK : IDLE_CHECK).toNanos());
        }
        change(-added);
    }

    private synchronized void change(int more) {
        added += more;
        SCHEDULER.setParallelism(Math.max(USUAL, SCHEDULER.getParallelism() + more));
    }

    /**
     * The scheduler starts a carrier only when a task arrives in an empty one of its queues. A
     * thread keeps to one queue, where tasks may wait already. So each try comes from a new thread.
     */
    private static void startMissingCarrier() {
        if (SCHEDULER.getMountedVirtualThreadCount() < SCHEDULER.getParallelism()
                && SCHEDULER.getQueuedVirtualThreadCount() > 0) {
            Thread.ofPlatform().name("spare-carriers").daemon().start(SpareCarriers::submitNothing);
        }
    }

    private static void submitNothing() {
        Thread.startVirtualThread(() -> {});
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
