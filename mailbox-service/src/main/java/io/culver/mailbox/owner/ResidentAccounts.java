package io.culver.mailbox.owner;

import io.culver.mailbox.limits.MemoryLimits;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Locks;
import io.culver.runtime.memory.HeapShare;
import io.culver.runtime.schedule.Job;
import io.culver.runtime.schedule.Step;
import io.culver.runtime.schedule.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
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
    private final Duration patience;
    private final Executor threads;
    private final OwnerMetrics metrics;
    private final SpareEmailIds spareIds;
    private final Semaphore checkpoints = new Semaphore(MemoryLimits.CHECKPOINTS_AT_EVICTION);
    private final Semaphore outlines = new Semaphore(MemoryLimits.OUTLINES_AT_EVICTION);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition mayLoad = lock.newCondition();
    private final Condition mayLoadInBackground = lock.newCondition();
    private final Condition mayRead = lock.newCondition();

    /** The least recently used first. */
    private final SequencedMap<AccountId, Resident> residents = new LinkedHashMap<>();

    /** The sum of all charges. Written under the lock only. */
    private volatile long charged;

    /** The last account that exceeded the share alone. */
    private @Nullable Resident oversized;

    /** Whether so many busy accounts exceed the share that no other may be loaded. */
    private boolean isFull;

    private int loading;

    /** The heap that running loads expect to need. */
    private long expected;

    /** An owner, and the octets with which it counts against the share. */
    private static final class Resident {
        private final AccountOwner owner;
        private long charge;

        private Resident(AccountOwner owner) {
            this.owner = owner;
        }
    }

    /**
     * @param patience how long a load waits for its turn
     */
    ResidentAccounts(DataSize share, Duration patience, Executor threads, OwnerMetrics metrics) {
        this.patience = patience;
        this.share = share.octets();
        this.threads = threads;
        this.metrics = metrics;
        spareIds = new SpareEmailIds(HeapShare.SPARE_EMAIL_IDS.size());
    }

    SpareEmailIds spareIds() {
        return spareIds;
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
                chargeByWeight(resident, owner.weight());
                wakeNextLoad();
            }
        });
        makeRoom();
    }

    /**
     * One account that exceeds the share alone is charged half of it: otherwise it would be loaded
     * again after each use of any other account.
     */
    private void chargeByWeight(Resident resident, long weight) {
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

    /** Checkpoint and outline only save time later, so a slow store must not collect them. */
    private void evicted(AccountOwner owner) {
        metrics.evicted();
        owner.leaveEmailIds(spareIds);
        if (owner.needsCheckpointAtEviction() && checkpoints.tryAcquire()) {
            start(
                    checkpoints,
                    () -> {
                        owner.checkpointAtEviction();
                        owner.outlineWrite().ifPresent(Runnable::run);
                    });
        } else {
            owner.outlineWrite()
                    .filter(_ -> outlines.tryAcquire())
                    .ifPresent(it -> start(outlines, it));
        }
    }

    /** Runs a task that has a permit, and releases that afterwards. */
    private void start(Semaphore permits, Runnable task) {
        try {
            threads.execute(() -> {
                try {
                    task.run();
                } finally {
                    permits.release();
                }
            });
        } catch (RejectedExecutionException _) {
            permits.release(); // the node is stopping
        }
    }

    /**
     * Runs a load in its turn. Fails with {@code UNAVAILABLE} if that does not come in time.
     *
     * @param load reports the heap that it needs before it takes it. That evicts other accounts,
     *     and waits while running loads fill the share. A large one waits only until they take a
     *     quarter of it: small ones must not starve it.
     */
    <T> T load(AccountId account, Function<LongConsumer, T> load) {
        locked(() -> {
            deferIfInBackground();
            await(mayLoad, this::hasTurn);
            loading++;
            wakeNextLoad();
        });
        var own = new AtomicLong();
        try {
            return metrics.timeLoad(() -> load.apply(octets -> expect(account, own, octets)));
        } finally {
            locked(() -> {
                loading--;
                release(account, own);
                wakeNextLoad();
            });
        }
    }

    /** Background work lets commands go first for a while, and then queues among them. */
    private void deferIfInBackground() {
        try {
            long deferred =
                    Step.isOf(Job.Kind.BACKGROUND) ? Workload.BACKGROUND_DELAY.toNanos() : 0;
            while (deferred > 0 && (!hasTurn() || lock.hasWaiters(mayLoad))) {
                deferred = mayLoadInBackground.awaitNanos(deferred);
            }
        } catch (InterruptedException _) {
            throw MailException.interrupted();
        }
    }

    private void expect(AccountId account, AtomicLong own, long octets) {
        locked(() -> {
            release(account, own);
            await(mayRead, () -> octets == 0 || expected <= Math.max(share - octets, share / 4));
            own.set(octets);
            expected += octets;
            Optional.ofNullable(residents.get(account))
                    .ifPresent(it -> chargeByWeight(it, Math.max(octets, it.owner.weight())));
        });
        makeRoom();
    }

    private void release(AccountId account, AtomicLong own) {
        if (own.get() > 0) {
            expected -= own.getAndSet(0);
            Optional.ofNullable(residents.get(account))
                    .ifPresent(it -> chargeByWeight(it, it.owner.weight()));
            mayRead.signalAll();
        }
    }

    private void await(Condition changed, BooleanSupplier isReady) {
        try {
            long nanos = patience.toNanos();
            while (!isReady.getAsBoolean()) {
                if (nanos <= 0) {
                    metrics.loadRefused();
                    throw new MailException(
                            MailError.UNAVAILABLE, "Too many accounts are being loaded");
                }
                nanos = changed.awaitNanos(nanos);
            }
        } catch (InterruptedException _) {
            throw MailException.interrupted();
        }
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
        Locks.run(lock, step);
    }

    private <T> T computeLocked(Supplier<T> step) {
        return Locks.get(lock, step);
    }
}
