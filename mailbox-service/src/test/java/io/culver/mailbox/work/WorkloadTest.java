package io.culver.mailbox.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.WorkLimits;
import io.culver.model.AccountId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who gets the slots of a node, and who waits for their budget. */
@Timeout(120)
class WorkloadTest {
    private static final int PLACES = WorkLimits.LEAST_SLOTS;
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Workload node = new Workload(2, meters);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore gate = new Semaphore(0);

    @AfterEach
    void end() {
        gate.release(10 * PLACES);
        threads.close();
    }

    private static AccountId anybody() {
        return new AccountId(UUID.randomUUID());
    }

    private Job job(Job.Kind kind, AccountId user) {
        return node.accept(kind, Optional.of(user), Duration.ofHours(1));
    }

    private void start(Job job, Runnable work) {
        threads.execute(() -> job.run(work));
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertFalse(Thread.interrupted());
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void commandGoesBeforeBackgroundWorkThatCameFirst() {
        Job command = job(Job.Kind.COMMAND, anybody());
        for (int i = 0; i < PLACES; i++) {
            start(job(Job.Kind.COMMAND, anybody()), gate::acquireUninterruptibly);
        }
        await(() -> node.slots().taken() == PLACES);
        List<String> order = new CopyOnWriteArrayList<>();
        node.inBackground(threads).execute(() -> order.add("background"));
        await(() -> node.slots().waiting() == 1);
        start(command, () -> order.add("command"));
        await(() -> node.slots().waiting() == 2);

        gate.release();

        await(() -> order.size() == 2);
        assertEquals(List.of("command", "background"), order);
    }

    @Test
    void oneAccountLeavesHalfOfThePlaces() {
        AccountId greedy = anybody();
        for (int i = 0; i < 2 * PLACES; i++) {
            start(job(Job.Kind.COMMAND, greedy), gate::acquireUninterruptibly);
        }
        await(() -> gate.getQueueLength() >= PLACES / 2);

        job(Job.Kind.COMMAND, anybody())
                .run(() -> assertEquals(PLACES / 2 + 1, node.slots().taken()));
    }

    @Test
    void jobsThatWaitForClientsOrOtherNodesHoldNoPlace() {
        for (int i = 0; i < PLACES; i++) {
            start(
                    job(Job.Kind.DOWNLOAD, anybody()),
                    () -> Step.pause(0, gate::acquireUninterruptibly));
            start(
                    job(Job.Kind.SEARCH, anybody()),
                    () ->
                            Step.elsewhere(() -> {
                                gate.acquireUninterruptibly();
                                return true;
                            }));
        }
        await(() -> gate.getQueueLength() == 2 * PLACES);

        assertEquals(0, node.slots().taken());
    }

    @Test
    void downloadsOfOneAccountAreDelayedOnlyWhileOthersAreActive() {
        AccountId greedy = anybody();
        start(job(Job.Kind.DOWNLOAD, greedy), gate::acquireUninterruptibly);
        await(gate::hasQueuedThreads);
        Runnable download = () -> Step.pause(1L << 30, () -> {});

        job(Job.Kind.DOWNLOAD, greedy).run(download);
        assertEquals(0, delay());

        await(() -> {
            job(Job.Kind.DOWNLOAD, greedy)
                    .run(() -> {
                        job(Job.Kind.COMMAND, anybody()).run(() -> {});
                        download.run();
                    });
            return delay() > 0;
        });
    }

    private double delay() {
        return meters.counter("culver_work_delay_seconds_total").count();
    }

    @Test
    void overlappingReadsGetTheirRateAndASingleOneIsFree() {
        var budget = new ReadingBudget(0.25, 0);
        budget.begin(0);
        assertFalse(budget.isExceeded(100 * SECOND));

        budget.countWaiting(1, 100 * SECOND);
        budget.end(0, 101 * SECOND + SECOND / 2);
        budget.countWaiting(1, 101 * SECOND + SECOND / 2);

        assertEquals(SECOND / 2, budget.delay(101 * SECOND + SECOND / 2));
        assertTrue(budget.isExceeded(102 * SECOND - 1000));
        assertEquals(0, budget.delay(102 * SECOND));
    }
}
