package io.culver.runtime.schedule;

import static io.culver.runtime.schedule.Events.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.LimitException;
import io.culver.runtime.Parallel;
import io.culver.runtime.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who gets the slots of a node with two cores. */
@Timeout(120)
class WorkloadTest {
    private static final int SLOTS = Workload.slots(2);
    private static final AccountId BUSY = anybody();

    private final AtomicLong now = new AtomicLong();
    private final Scheduler scheduler = new Scheduler(2, now::get, now::get, () -> false, _ -> {});
    private final Workload node = new Workload(scheduler);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore gate = new Semaphore(0);
    private final Runnable waiting = gate::acquireUninterruptibly;
    private final Supplier<Boolean> answer = RequestContext.returningTrue(waiting);
    private final List<String> order = new CopyOnWriteArrayList<>();

    @AfterEach
    void end() {
        gate.release(100 * SLOTS);
        threads.close();
        assertEquals(0, node.running());
        assertEquals(Optional.empty(), scheduler.find(BUSY));
    }

    private static AccountId anybody() {
        return new AccountId(UUID.randomUUID());
    }

    private Job job(Job.Kind kind, AccountId user) {
        return node.accept(kind, Optional.of(user), () -> false);
    }

    private void start(int count, Job.Kind kind, Supplier<AccountId> user, Runnable work) {
        for (int i = 0; i < count; i++) {
            Job job = job(kind, user.get());
            threads.execute(() -> job.run(work));
        }
    }

    private int waitingForCaps() {
        return scheduler.find(BUSY).map(Share::waiting).orElse(0);
    }

    private static void becomeLong() {
        for (int i = 0; i < Step.FIRST_STEPS; i++) {
            Step.requeue();
        }
    }

    @Test
    void commandGoesBeforeBackgroundWorkThatCameFirst() {
        start(SLOTS, Job.Kind.COMMAND, WorkloadTest::anybody, waiting);
        await(() -> node.running() == SLOTS);
        node.inBackground(threads).execute(() -> order.add("background"));
        await(() -> node.waiting() == 1);
        start(1, Job.Kind.COMMAND, WorkloadTest::anybody, () -> order.add("command"));
        await(() -> node.waiting() == 2);

        gate.release();

        await(() -> order.size() == 2);
        assertEquals(List.of("command", "background"), order);
    }

    @Test
    void backgroundWorkGetsAQuarterOfTheSlots() {
        for (int i = 0; i < SLOTS; i++) {
            node.inBackground(threads).execute(waiting);
        }
        await(() -> scheduler.progress() == SLOTS && gate.getQueueLength() >= SLOTS / 4);

        assertEquals(SLOTS / 4, node.running());
    }

    @Test
    void oneAccountLeavesHalfOfTheSlots() {
        start(2 * SLOTS, Job.Kind.COMMAND, () -> BUSY, waiting);
        await(() -> gate.getQueueLength() + waitingForCaps() == 2 * SLOTS);

        job(Job.Kind.COMMAND, anybody()).run(() -> assertEquals(SLOTS / 2 + 1, node.running()));
    }

    @Test
    void anAccountWithTooManyWaitingCallsIsRefused() {
        int most = SLOTS / 2 * Workload.WAITING_PER_SLOT;
        start(SLOTS / 2 + most, Job.Kind.COMMAND, () -> BUSY, waiting);
        await(() -> waitingForCaps() == most);

        var refusal = assertThrows(LimitException.class, () -> job(Job.Kind.COMMAND, BUSY));

        assertEquals("account-calls", refusal.limit());
        assertEquals(Workload.QUEUE, refusal.retryAfter());
    }

    @Test
    void aCheapFetchDoesNotQueueBehindTheLongDownloadsOfItsUser() {
        Runnable download =
                () -> {
                    becomeLong();
                    waiting.run();
                };
        start(SLOTS, Job.Kind.DOWNLOAD, () -> BUSY, download);
        await(() ->
                scheduler
                                .find(BUSY)
                                .filter(it -> it.longSlots.waiting() == SLOTS * 3 / 4)
                                .isPresent()
                        && gate.getQueueLength() == SLOTS / 4);

        job(Job.Kind.DOWNLOAD, BUSY).run(() -> assertEquals(SLOTS / 4 + 1, node.running()));
    }

    @Test
    void readsThatWaitForClientsOrOtherNodesHoldNoSlotOfTheNodeOrOfTheirUser() {
        start(SLOTS, Job.Kind.DOWNLOAD, () -> BUSY, () -> Step.pause(waiting));
        start(SLOTS, Job.Kind.SEARCH, () -> BUSY, () -> Step.elsewhere(answer));
        await(() -> gate.getQueueLength() == 2 * SLOTS);

        job(Job.Kind.COMMAND, BUSY).run(() -> assertEquals(1, node.running()));
    }

    @Test
    void anAccountHasOnlyAFewQueriesAtSearchNodesAndItsOthersWait() {
        start(SLOTS, Job.Kind.SEARCH, () -> BUSY, () -> assertTrue(Step.atSearchNodes(answer)));
        await(() ->
                gate.getQueueLength() == Share.QUERIES
                        && scheduler.find(BUSY).orElseThrow().queries.waiting()
                                == SLOTS - Share.QUERIES);

        job(Job.Kind.COMMAND, BUSY).run(() -> assertEquals(1, node.running()));
        job(Job.Kind.SEARCH, anybody()).run(() -> assertTrue(Step.atSearchNodes(() -> true)));

        now.addAndGet(Duration.ofSeconds(1).toNanos());
        gate.release();
        await(() -> node.delayed().isPositive());
    }

    @Test
    void longStepsOfAnAccountInDebtGoLastButOnlyIfSlotsAreShort() {
        Runnable indebted =
                () -> {
                    Effort.current().orElseThrow().share().charge(10 * Share.BURST.toNanos());
                    becomeLong();
                    order.add("alone");
                    Step.pause(this::takeAllSlots);
                    order.add("in debt");
                };
        start(1, Job.Kind.DOWNLOAD, () -> BUSY, indebted);
        await(() -> node.waiting() == 1);
        now.incrementAndGet();
        start(1, Job.Kind.COMMAND, () -> BUSY, () -> order.add("cheap"));
        await(() -> node.waiting() == 2);

        gate.release();

        await(() -> order.size() == 3);
        assertEquals(List.of("alone", "cheap", "in debt"), order);
        assertEquals(Duration.ZERO, node.delayed());
    }

    private void takeAllSlots() {
        start(SLOTS, Job.Kind.COMMAND, WorkloadTest::anybody, waiting);
        await(() -> node.running() == SLOTS);
    }

    @Test
    void aThreadThatHelpsDoesNotReleaseTheSlotOfItsCaller() {
        Runnable helping = () -> Step.pause(() -> assertEquals(1, node.running()));

        job(Job.Kind.COMMAND, BUSY).run(() -> Parallel.forEach(1, List.of(helping), Runnable::run));
    }

    @Test
    void workKeepsTheSlotThatItsExecutorGaveIt() {
        Runnable work = () -> Step.pause(() -> assertEquals(1, node.running()));

        job(Job.Kind.COMMAND, BUSY)
                .run(() ->
                        Parallel.forEach(
                                node.inBackground(threads), 1, List.of(work), Runnable::run));
    }
}
