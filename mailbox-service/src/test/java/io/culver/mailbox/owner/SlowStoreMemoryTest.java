package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.testkit.Eventually;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Accounts do not collect on the heap while the store hangs. */
class SlowStoreMemoryTest {
    private static final int ACCOUNTS = 200;

    /** Room for about ten of these accounts. */
    private static final DataSize HEAP = new DataSize(100 * 1024);

    private final OwnerRig rig = new OwnerRig(1);
    private final GatedLog log = new GatedLog(rig.log());
    private final GatedSnapshots snapshots = new GatedSnapshots(rig.store().snapshots());
    private final List<AccountId> accounts = new ArrayList<>();

    SlowStoreMemoryTest() {
        rig.withLog(_ -> log).withSnapshots(_ -> snapshots);
        try (AccountOwners node = rig.node()) {
            for (int i = 0; i < ACCOUNTS; i++) {
                accounts.add(new AccountId(new UUID(2, i)));
                log.create(accounts.getLast(), Head.EMPTY);
                rig.create(node.owner(accounts.getLast()), "a");
            }
        }
    }

    @Test
    void loadsWaitForTheirTurn() throws InterruptedException {
        AccountOwners node = rig.node(HEAP);
        snapshots.reads.drainPermits();
        List<Thread> callers = callEach(it -> node.owner(it).cached());
        assertEquals(MemoryLimits.LOADS_AT_ONCE, snapshots.reads.getQueueLength());

        long before = loads();
        snapshots.reads.release();
        join(callers);
        assertEquals(before + ACCOUNTS, loads());
    }

    @Test
    void loadsWaitWhileAccountsThatCommitExceedTheShare() throws InterruptedException {
        AccountOwners node = rig.node(HEAP);
        long before = loads();
        log.shut();
        // One after the other: an owner that is evicted before it executes would not be counted.
        snapshots.reads.drainPermits();
        List<Thread> callers = new ArrayList<>();
        for (AccountId account : accounts) {
            var request = new Request.RenewUidValidity();
            Thread caller =
                    Thread.startVirtualThread(
                            () -> node.owner(account).execute(rig.newOp(), request));
            while (!waits(caller)) {
                assertTrue(caller.isAlive());
                Thread.onSpinWait();
            }
            callers.add(caller);
        }
        snapshots.reads.release();
        Eventually.eventually(() ->
                loads() - before >= MemoryLimits.BUSY_BEYOND_SHARE
                        && !snapshots.reads.hasQueuedThreads()
                        && callers.stream().allMatch(SlowStoreMemoryTest::waits));
        long loaded = loads() - before;
        log.open();
        join(callers);

        int most = MemoryLimits.BUSY_BEYOND_SHARE + MemoryLimits.LOADS_AT_ONCE + 1;
        assertTrue(loaded <= most, loaded + " accounts were loaded");
        accounts.forEach(it -> assertEquals(new ModSeq(2), node.owner(it).current().seq()));
    }

    @Test
    void fewEvictedAccountsWaitForTheirCheckpoints() {
        AccountOwners node = rig.node(HEAP);
        List<AccountId> used = accounts.subList(0, 4 * MemoryLimits.CHECKPOINTS_AT_EVICTION);
        List<WeakReference<AccountOwner>> owners = new ArrayList<>();
        snapshots.writes.drainPermits();
        for (AccountId account : used) {
            var _ = node.owner(account).cached();
            for (int i = 0; i < CheckpointLimits.TAIL_ENTRIES_AT_EVICTION; i++) {
                rig.append(node.owner(account), "a", 1);
            }
            owners.add(new WeakReference<>(node.owner(account)));
        }

        Eventually.eventually(snapshots.writes::hasQueuedThreads);
        Eventually.eventually(() -> {
            System.gc();
            return owners.stream().filter(it -> !it.refersTo(null)).count()
                    <= MemoryLimits.CHECKPOINTS_AT_EVICTION + 2;
        });
        snapshots.writes.release();
        for (AccountId account : used) {
            assertEquals(
                    CheckpointLimits.TAIL_ENTRIES_AT_EVICTION,
                    node.owner(account).current().messageCount());
        }
    }

    /** Starts a thread for each account, and returns when all of them wait. */
    private List<Thread> callEach(Consumer<AccountId> call) {
        List<Thread> callers =
                accounts.stream()
                        .map(it -> Thread.startVirtualThread(() -> call.accept(it)))
                        .toList();
        Eventually.eventually(() -> callers.stream().allMatch(SlowStoreMemoryTest::waits));
        return callers;
    }

    /** For the store or for its turn; not for a lock that is held briefly. */
    private static boolean waits(Thread caller) {
        return caller.getState() == Thread.State.TIMED_WAITING
                || List.of(caller.getStackTrace()).toString().contains("acquireUninterruptibly");
    }

    private static void join(List<Thread> callers) throws InterruptedException {
        for (Thread caller : callers) {
            caller.join();
        }
    }

    private long loads() {
        return rig.meters().timer("culver_owner_load_seconds").count();
    }

    /** Reads and writes wait while their semaphore has no permit. */
    private static final class GatedSnapshots implements SnapshotStore {
        private final Semaphore reads = new Semaphore(1);
        private final Semaphore writes = new Semaphore(1);
        private final SnapshotStore store;

        GatedSnapshots(SnapshotStore store) {
            this.store = store;
        }

        private static void pass(Semaphore semaphore) {
            semaphore.acquireUninterruptibly();
            semaphore.release();
        }

        @Override
        public void put(AccountId account, ObjectId id, Octets object) {
            pass(writes);
            store.put(account, id, object);
        }

        @Override
        public Octets get(AccountId account, ObjectId id) {
            pass(reads);
            return store.get(account, id);
        }

        @Override
        public List<ObjectId> list(AccountId account) {
            return store.list(account);
        }

        @Override
        public void delete(AccountId account, Collection<ObjectId> ids) {
            store.delete(account, ids);
        }

        @Override
        public Duration deletionDelay() {
            return Duration.ZERO;
        }

        @Override
        public void requireRoomForCopies() {}
    }
}
