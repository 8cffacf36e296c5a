package io.culver.runtime.schedule;

import static io.culver.runtime.schedule.Events.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.Computing;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In which order requests get the only core. The test decides when it is free. */
@Timeout(120)
class SchedulerTest {
    private static final AccountId ADA = new AccountId(new UUID(0, 1));
    private static final AccountId BOB = new AccountId(new UUID(0, 2));
    private static final long MILLISECOND = Duration.ofMillis(1).toNanos();
    private static final int OLD = 100;

    private final AtomicLong now = new AtomicLong();
    private final AtomicLong used = new AtomicLong();
    private final Semaphore core = new Semaphore(0);
    private final List<Long> heldBack = new CopyOnWriteArrayList<>();
    private final List<String> order = new CopyOnWriteArrayList<>();
    private final Scheduler scheduler =
            new Scheduler(1, now::get, used::get, () -> true, this::pause);
    private final Share ada = scheduler.join(ADA);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private int started;

    private void pause(long nanos) {
        if (nanos >= MILLISECOND) {
            heldBack.add(nanos / MILLISECOND);
        } else {
            core.acquireUninterruptibly();
        }
    }

    @AfterEach
    void end() {
        core.release(1000);
        threads.close();
        assertEquals(0, scheduler.turns.taken());
    }

    /** Starts a request that gives way, and waits until it is queued. */
    private void queue(String name, Runnable givingWay) {
        threads.execute(() -> {
            givingWay.run();
            order.add(name);
        });
        started++;
        await(() -> core.getQueueLength() + scheduler.turns.waiting() == started);
    }

    private void queue(String name, Share share, int slices) {
        queue(name, () -> scheduler.giveWay(share, slices));
    }

    private void sync(int devices) {
        ada.charge(Share.LONGEST_DEBT.toNanos());
        for (int i = 0; i < devices; i++) {
            queue("sync", scheduler.join(ADA), OLD);
        }
    }

    private void assertNext(String... names) {
        for (int i = 1; i <= names.length; i++) {
            int ended = i;
            core.release();
            await(() -> order.size() == ended);
        }
        assertEquals(List.of(names), order);
    }

    private void command(AccountId user) {
        new Effort(scheduler, new Object(), () -> false)
                .run(() -> {
                    Effort.chargeTo(user);
                    Computing.giveWay();
                });
    }

    @Test
    void onlyOneLongRequestForEachCoreCompetesWithCheapCommands() {
        sync(8);

        assertEquals(1, core.getQueueLength());
        assertEquals(7, scheduler.turns.waiting());
    }

    @Test
    void aCheapCommandDoesNotWaitWhileEightDevicesOfItsUserSyncBesideANeighbour() {
        sync(8);

        Parallel.forEach(1, List.of(BOB, ADA, BOB, ADA), this::command);

        assertEquals(List.of(), order);
    }

    @Test
    void otherAccountsAndYoungRequestsGoFirst() {
        sync(3);
        queue("young", ada, 1);
        queue("neighbour", scheduler.join(BOB), OLD);

        assertNext("sync", "neighbour", "young", "sync", "sync");
    }

    @Test
    void anOldRequestOfAnAccountInDebtDoesNotStarve() {
        sync(2);
        now.addAndGet(2 * Share.LONGEST_DEBT.toNanos());
        queue("neighbour", scheduler.join(BOB), 1);

        assertNext("sync", "sync", "neighbour");
    }

    @Test
    void aNewRequestOfACrowdBeginsInTheQueueButAheadOfTheLongOnes() {
        sync(Share.CROWD);
        Parallel.forEach(1, List.of(BOB), this::command);
        queue("new", () -> command(ADA));

        assertNext("sync", "new", "sync");
    }

    @Test
    void aCrowdOfCheapCommandsDoesNotQueue() {
        for (int i = 0; i < Share.CROWD; i++) {
            var _ = scheduler.join(ADA);
        }
        queue("neighbour", scheduler.join(BOB), OLD);

        Parallel.forEach(1, List.of(ADA), this::command);

        assertEquals(List.of(), order);
    }

    @Test
    void aRequestHoldsNoTurnWhileItsClientReads() {
        var client = new Semaphore(0);
        core.release();
        threads.execute(() -> {
            scheduler.giveWay(ada, OLD);
            client.acquireUninterruptibly();
        });
        await(client::hasQueuedThreads);

        assertEquals(0, scheduler.turns.taken());
        client.release();
    }

    @Test
    void aSearchThatWaitsForACoreHoldsNoSlot() {
        var node = new Workload(scheduler);
        Job search = node.accept(Job.Kind.SEARCH, Optional.of(ADA), () -> false);

        queue("search", () -> search.run(() -> scheduler.giveWay(ada, OLD)));

        assertEquals(0, node.running() + ada.slots.taken());
        assertEquals(Duration.ZERO, node.delayed());
    }

    @Test
    void aCrowdIsHeldBackOnlyWhileOtherProcessesWaitForTheCore() {
        sync(Share.CROWD);
        passWindow(0.5);
        queue("sync", ada, OLD);
        assertEquals(List.of(), heldBack);

        passWindow(0.4);
        queue("sync", ada, OLD);
        queue("young", ada, 1);
        queue("new", ada, 0);
        Share bob = scheduler.join(BOB);
        bob.charge(Share.LONGEST_DEBT.toNanos());
        queue("neighbour", bob, OLD);

        assertEquals(
                List.of(Share.LONGEST_DEBT.toMillis(), Scheduler.AGE_OF_SLICE.toMillis()),
                heldBack);
    }

    private void passWindow(double partOfTheCore) {
        now.addAndGet(OtherProcesses.WINDOW.toNanos());
        used.addAndGet((long) (partOfTheCore * (double) OtherProcesses.WINDOW.toNanos()));
    }

    @Test
    void aProcessWithLittleWorkBlamesNoOthersAndAFindingExpires() {
        var others = new OtherProcesses(1, () -> 0, 0);
        long window = OtherProcesses.WINDOW.toNanos();

        assertFalse(others.areWaiting(0, true));
        assertFalse(others.areWaiting(window / 2, false));
        assertFalse(others.areWaiting(window, true));
        assertTrue(others.areWaiting(2 * window, true));
        assertTrue(others.areWaiting(3 * window, false));
        assertFalse(others.areWaiting(2 * window + OtherProcesses.FINDING.toNanos(), false));
    }
}
