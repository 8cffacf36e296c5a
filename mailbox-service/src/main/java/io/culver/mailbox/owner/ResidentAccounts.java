package io.culver.mailbox.owner;

import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.mailbox.work.Step;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps owners within a share of the heap by evicting the least recently used. Thread-safe.
 *
 * <p>Caffeine does not fit here: it prefers frequent entries to new ones, and so drops an account
 * between the calls of one delivery. And evicting an account that waits for a commit frees nothing,
 * so such accounts stay, and further loads wait for them.
 */
final class ResidentAccounts {
    private final long share;
    private final Executor threads;
    private final OwnerMetrics metrics;
    private final Semaphore checkpoints = new Semaphore(MemoryLimits.CHECKPOINTS_AT_EVICTION);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition mayLoad = lock.newCondition();
    private final Condition mayLoadInBackground = lock.newCondition();

    /** The least recently used first. */
    private final SequencedMap<AccountId, Resident> residents = new LinkedHashMap<>();

    /** The sum of all charges. Written under the lock only. */
    private volatile long charged;

    /** The last account that exceeded the share alone. */
    private @Nullable Resident oversized;

    /** Whether so many busy accounts exceed the share that no other may be loaded. */
    private boolean isFull;

    private int loading;

    /** An owner, and the octets with which it counts against the share. */
    private static final class Resident {
        private final AccountOwner owner;
        private long charge;

        private Resident(AccountOwner owner) {
            this.owner = owner;
        }
    }

    ResidentAccounts(DataSize share, Executor threads, OwnerMetrics metrics) {
        this.share = share.octets();
        this.threads = threads;
        this.metrics = metrics;
    }

    /** The account's owner, which is created if there is none. Counts as a use. */
    AccountOwner use(AccountId account, Function<AccountId, AccountOwner> create) {
        AccountOwner owner =
                computeLocked(() -> {
                    Resident resident = residents.get(account);
                    if (resident == null) {
                        resident = new Resident(create.apply(account));
                        charge(resident, resident.owner.weight());
                    }
                    residents.putLast(account, resident);
                    return resident.owner;
                });
        makeRoom();
        return owner;
    }

    /** The account's owner, if there is one. Does not count as a use. */
    Optional<AccountOwner> find(AccountId account) {
        return computeLocked(() -> Optional.ofNullable(residents.get(account)).map(it -> it.owner));
    }

    List<AccountOwner> all() {
        return computeLocked(() -> residents.values().stream().map(it -> it.owner).toList());
    }

    /** Drops an account without a checkpoint. */
    void remove(AccountId account) {
        locked(() -> {
            Optional.ofNullable(residents.remove(account)).ifPresent(this::discharge);
            wakeNextLoad();
        });
    }

    /** Takes note of an owner's new weight, unless it is not kept here. Counts as a use. */
    void weighed(AccountOwner owner) {
        locked(() -> {
            Resident resident = residents.get(owner.account());
            if (resident != null && resident.owner.equals(owner)) {
                residents.putLast(owner.account(), resident);
                chargeByWeight(resident);
                wakeNextLoad();
            }
        });
        makeRoom();
    }

    /**
     * One account that exceeds the share alone is charged half of it: otherwise it would be loaded
     * again after each use of any other account.
     */
    private void chargeByWeight(Resident resident) {
        long weight = resident.owner.weight();
        if (weight > share) {
            if (oversized != null) {
                charge(oversized, oversized.owner.weight());
            }
            oversized = resident;
        }
        charge(resident, weight > share ? share / 2 : weight);
    }

    private void charge(Resident resident, long octets) {
        charged = charged - resident.charge + octets;
        resident.charge = octets;
    }

    private void discharge(Resident resident) {
        charge(resident, 0);
        if (resident.equals(oversized)) {
            oversized = null;
        }
    }

    /** Evicts accounts while the share is exceeded. To be called when one is no longer busy. */
    void makeRoom() {
        if (charged > share) {
            computeLocked(this::evict).forEach(this::evicted);
        }
    }

    private List<AccountOwner> evict() {
        List<AccountOwner> evicted = new ArrayList<>();
        int busy = 0;
        Iterator<Resident> oldestFirst = residents.values().iterator();
        for (int left = residents.size(); left > 1 && charged > share; left--) {
            Resident next = oldestFirst.next();
            if (!next.owner.isBusy()) {
                oldestFirst.remove();
                discharge(next);
                evicted.add(next.owner);
            } else if (next.owner.isLoaded()) {
                busy++;
            }
        }
        isFull = busy >= MemoryLimits.BUSY_BEYOND_SHARE;
        wakeNextLoad();
        return evicted;
    }

    /** The checkpoint only makes the next load quicker, so a slow store must not collect them. */
    private void evicted(AccountOwner owner) {
        metrics.evicted();
        if (owner.needsCheckpointAtEviction() && checkpoints.tryAcquire()) {
            try {
                threads.execute(() -> checkpoint(owner));
            } catch (RejectedExecutionException _) {
                checkpoints.release(); // the node is stopping
            }
        }
    }

    private void checkpoint(AccountOwner owner) {
        try {
            owner.checkpointAtEviction();
        } finally {
            checkpoints.release();
        }
    }

    /** Runs a load in its turn. Fails with {@code UNAVAILABLE} if that does not come in time. */
    LoadedAccount load(Supplier<LoadedAccount> load) {
        locked(this::awaitTurn);
        try {
            return metrics.timeLoad(load);
        } finally {
            locked(() -> {
                loading--;
                wakeNextLoad();
            });
        }
    }

    /** Background work lets commands go first for a while, and then queues among them. */
    private void awaitTurn() {
        try {
            long deferred = Step.isBackground() ? WorkLimits.BACKGROUND_DELAY.toNanos() : 0;
            while (deferred > 0 && (!hasTurn() || lock.hasWaiters(mayLoad))) {
                deferred = mayLoadInBackground.awaitNanos(deferred);
            }
            long nanos = MemoryLimits.LOAD_WAIT.toNanos();
            while (!hasTurn()) {
                if (nanos <= 0) {
                    metrics.loadRefused();
                    throw new MailException(
                            MailError.UNAVAILABLE, "Too many accounts are being loaded");
                }
                nanos = mayLoad.awaitNanos(nanos);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new MailException(MailError.UNAVAILABLE, "Interrupted");
        }
        loading++;
        wakeNextLoad();
    }

    private boolean hasTurn() {
        return loading < MemoryLimits.LOADS_AT_ONCE && !(isFull && charged > share);
    }

    private void wakeNextLoad() {
        if (hasTurn()) {
            (lock.hasWaiters(mayLoad) ? mayLoad : mayLoadInBackground).signal();
        }
    }

    private void locked(Runnable step) {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }

    private <T> T computeLocked(Supplier<T> step) {
        lock.lock();
        try {
            return step.get();
        } finally {
            lock.unlock();
        }
    }
}
