package io.culver.search.index;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.file.FailedWrites;
import io.culver.file.Volume;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.time.Clocks;
import io.culver.runtime.Locks;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open indexes of a node. An index is opened when it is borrowed, and closed when it is idle or
 * too many are open, but never while it is in use. Thread-safe.
 *
 * <p>A lock guards the map of slots and their state; {@link IndexSlot} opens and closes indexes
 * outside of it, because that takes time.
 */
public final class OpenIndexes implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OpenIndexes.class);

    private final IndexSettings settings;
    private final StoredIndexes stored;
    private final IndexSource source;
    private final SharedMerges merges = new SharedMerges();
    private final IndexVolume volume;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition slotRemoved = lock.newCondition();

    /** In the order of their last use. */
    private final Map<AccountId, IndexSlot> slots = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Accounts whose index on this disk was compared with their log since the start. Any other
     * index may be of a log that a restored backup has replaced. Mailbox nodes notice the index of
     * an account that goes back later.
     */
    private final Set<AccountId> trusted = ConcurrentHashMap.newKeySet();

    private final FailedWrites failures = new FailedWrites();
    private boolean isClosed;

    /** Opens the indexes of this disk only, for a plain store. */
    public OpenIndexes(IndexSettings settings, Clock clock) {
        this(settings, IndexSource.NONE, IndexKeys.none(), clock);
    }

    /** Opens the indexes of this disk, and gets those that it lacks from the source. */
    public OpenIndexes(IndexSettings settings, IndexSource source, IndexKeys keys, Clock clock) {
        this.stored = new StoredIndexes(settings.root(), keys);
        this.settings = settings;
        this.source =
                (account, into, room) -> {
                    trusted.remove(account); // a copy may have another history
                    return source.fetch(account, into, room);
                };
        this.volume = new IndexVolume(settings.root(), this::isOpen, this::evict);
        this.clock = Clocks.monotonic(clock);
    }

    public IndexSettings settings() {
        return settings;
    }

    public IndexKeys keys() {
        return stored.keys();
    }

    public FailedWrites failures() {
        return failures;
    }

    /**
     * Returns an account's index, which is created if there is none. Blocks while the index is
     * downloaded or being closed, and while a discarded one is still in use. Must not be called on
     * Lucene's threads, which the users of a discarded index may need.
     */
    public Lease borrow(AccountId account) throws IOException {
        IndexSlot slot = enter(account, true).orElseThrow();
        try {
            return new Lease(slot, slot.open(settings, source, this::makeRoom, merges));
        } catch (IOException e) {
            failures.note();
            leave(slot);
            throw e;
        } catch (RuntimeException | Error e) {
            leave(slot);
            throw e;
        }
    }

    /**
     * Returns an account's index without waiting for a download or for other users. Absent if there
     * is none on this disk, if another thread is opening it, or if it is discarded and still in
     * use.
     */
    public Optional<Lease> tryBorrow(AccountId account) throws IOException {
        Optional<IndexSlot> entered = enter(account, false);
        if (entered.isEmpty()) {
            return Optional.empty();
        }
        IndexSlot slot = entered.get();
        Optional<AccountIndex> index = Optional.empty();
        try {
            index = slot.openHere(settings, merges);
        } finally {
            if (index.isEmpty()) {
                leave(slot);
            }
        }
        return index.map(it -> new Lease(slot, it));
    }

    /** Whether an account's index is open and lacks a change, as do its recent messages. */
    public boolean isBehind(AccountId account, ModSeq seq) {
        return locked(() ->
                Optional.ofNullable(slots.get(account)).flatMap(IndexSlot::opened).stream()
                        .anyMatch(index -> seq.isAfter(index.reached())));
    }

    /** Whether an account's index was compared with its log since the start. */
    public boolean isTrusted(AccountId account) {
        return trusted.contains(account);
    }

    public boolean isOpen(AccountId account) {
        return opened(account).isPresent();
    }

    /** Whether this disk has an account's index, or is getting it. */
    public boolean isHere(AccountId account) {
        return isOpen(account) || IndexDirectory.hasFiles(settings.root(), account);
    }

    /** Whether an account's index is open and may have messages that must be indexed again. */
    public boolean isOutdated(AccountId account) {
        return opened(account).filter(AccountIndex::mayBeOutdated).isPresent();
    }

    /** Whether an account's index is open and may have messages that an earlier version has cut. */
    public boolean mayMissText(AccountId account) {
        return opened(account).filter(it -> it.review().mayMissText()).isPresent();
    }

    private Optional<AccountIndex> opened(AccountId account) {
        return locked(() -> Optional.ofNullable(slots.get(account)).flatMap(IndexSlot::opened));
    }

    /**
     * Whether an account's index was used since a time, and has messages that must be indexed
     * again. Does not open it. False if it cannot be read: its next use finds out why.
     */
    public boolean isOutdatedOnDisk(AccountId account, Instant since) {
        return stored.isOutdated(account, since);
    }

    /** The last commit of an account's index, without opening it. Absent if this disk has none. */
    public Optional<CommitStamp> lastCommit(AccountId account) throws IOException {
        if (!isHere(account)) {
            return Optional.empty();
        }
        try (IndexDirectory directory = stored.directory(account)) {
            return Optional.of(directory.lastCommit());
        }
    }

    /** The number of open indexes. */
    public int count() {
        return locked(slots::size);
    }

    /** The octets of heap that the open indexes keep: an estimate. */
    public long heap() {
        return locked(() -> slots.values().stream().mapToLong(IndexSlot::heap).sum());
    }

    /** The number of indexes that were deleted to make room. */
    public long evicted() {
        return volume.evicted();
    }

    /** If the settings allow it, deletes indexes so that the disk has room for these octets. */
    public void makeRoom(DataSize wanted) throws IOException {
        if (settings.evicts()) {
            volume.makeRoom(wanted);
        }
    }

    /**
     * To be called before an index grows. Fails with {@code UNAVAILABLE} if that would take the
     * room that a store on the same disk needs for deleting.
     */
    public void requireRoom() throws IOException {
        makeRoom(DataSize.ZERO);
        if (!settings.evicts() && !Volume.of(settings.root()).hasRoomBesideStore()) {
            throw Cause.DISK_FULL.refusal();
        }
    }

    /** Closes and deletes an account's index, but not its copy. False if it is in use. */
    @CanIgnoreReturnValue
    public boolean evict(AccountId account) {
        retireAndClose(slot -> slot.account().equals(account) && slot.isUnused());
        var slot = newSlot(account);
        slot.retire(); // borrowers wait until it is deleted
        slot.discard();
        boolean isFree = locked(() -> slots.putIfAbsent(account, slot) == null);
        if (isFree) {
            close(slot);
        }
        return isFree;
    }

    /** The accounts that have an index on this disk, open or not. */
    public Set<AccountId> accounts() throws IOException {
        return IndexDirectory.accounts(settings.root());
    }

    /**
     * The closed indexes that were not used since a time, with the last change that each contains;
     * zero for an unusable one. Leaves out indexes that cannot be read.
     */
    public Map<AccountId, ModSeq> unused(Instant since) throws IOException {
        Set<AccountId> closed = accounts();
        closed.removeAll(locked(() -> Set.copyOf(slots.keySet())));
        return stored.unused(closed, since);
    }

    /** Deletes an account's index unless it was used since a time or is open. */
    public void deleteUnused(AccountId account, Instant since) throws IOException {
        var slot = newSlot(account);
        slot.retire(); // borrowers wait for the decision
        boolean isOpen = locked(() -> slots.putIfAbsent(account, slot) != null);
        if (isOpen) {
            return;
        }
        try (IndexDirectory directory = stored.directory(account)) {
            if (directory.lastUsed().isBefore(since)) {
                slot.discard();
                log.atInfo().addKeyValue("account", account).log("Unused search index deleted");
            }
        } finally {
            close(slot);
        }
    }

    /** Deletes an account's index as soon as it is not in use. */
    public void delete(AccountId account) {
        closeSoon(account, IndexSlot::discard);
    }

    /** Whether an account's index has plain files, or is open and would write some. */
    public boolean isPlain(AccountId account) throws IOException {
        return locked(() -> slots.containsKey(account) && slots.get(account).writesPlain())
                || stored.hasPlainFiles(account);
    }

    /** Encrypts an account's index as soon as it is not in use, if the account has a key. */
    public void encrypt(AccountId account) throws IOException {
        stored.key(account).ifPresent(key -> closeSoon(account, it -> it.encryptWith(key)));
    }

    private void closeSoon(AccountId account, Consumer<IndexSlot> reason) {
        List<IndexSlot> retired =
                locked(() -> {
                    reason.accept(slots.computeIfAbsent(account, this::newSlot));
                    return retireUnneeded();
                });
        retired.forEach(this::close);
    }

    private IndexSlot newSlot(AccountId account) {
        return new IndexSlot(account, stored);
    }

    /** Commits changed indexes and closes idle ones. To be called regularly. */
    public void maintain() {
        for (AccountId account : uncommitted()) {
            try (Lease lease = tryBorrow(account).orElse(null)) {
                if (lease != null) {
                    lease.index().commit();
                }
            } catch (IOException e) {
                failures.note();
                // The writer closed itself; the next borrower opens the last commit.
                log.atWarn()
                        .addKeyValue("account", account)
                        .setCause(e)
                        .log("Search index could not be committed; recent mail is indexed again");
            }
        }
        Instant idleSince = clock.instant().minus(settings.idleAfter());
        retireAndClose(slot -> slot.isIdle(idleSince));
    }

    private List<AccountId> uncommitted() {
        return locked(() ->
                slots.values().stream()
                        .filter(IndexSlot::isUncommitted)
                        .map(IndexSlot::account)
                        .toList());
    }

    private void retireAndClose(Predicate<IndexSlot> unneeded) {
        List<IndexSlot> retired =
                locked(() -> {
                    List<IndexSlot> chosen = slots.values().stream().filter(unneeded).toList();
                    chosen.forEach(IndexSlot::retire);
                    return chosen;
                });
        retired.forEach(this::close);
    }

    private <T> T locked(Supplier<T> action) {
        return Locks.get(lock, action);
    }

    /** Absent if the account's index is discarded and in use, and the caller does not wait. */
    private Optional<IndexSlot> enter(AccountId account, boolean waits) {
        lock.lock();
        try {
            while (!isClosed) {
                IndexSlot slot = slots.computeIfAbsent(account, this::newSlot);
                if (slot.enter()) {
                    return Optional.of(slot);
                }
                if (slot.isInUse() && !waits) {
                    return Optional.empty();
                }
                slotRemoved.await();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
        throw new MailException(MailError.UNAVAILABLE, "Search is stopping");
    }

    private void leave(IndexSlot slot) {
        List<IndexSlot> retired =
                locked(() -> {
                    slot.leave(clock.instant());
                    return retireUnneeded();
                });
        retired.forEach(this::close);
    }

    /** Retires unused indexes that are unusable or exceed a limit. */
    private List<IndexSlot> retireUnneeded() {
        List<IndexSlot> retired = new ArrayList<>();
        int surplus = slots.values().stream().mapToInt(this::weight).sum() - settings.openMax();
        long heapSurplus =
                slots.values().stream().mapToLong(this::heap).sum() - settings.heap().octets();
        for (IndexSlot slot : slots.values()) {
            if (slot.isUnused() && (slot.isUnusable() || surplus > 0 || heapSurplus > 0)) {
                surplus -= weight(slot);
                heapSurplus -= heap(slot);
                slot.retire();
                retired.add(slot);
            }
        }
        return retired;
    }

    /** At most the limit, so that a single huge index can be open. */
    private int weight(IndexSlot slot) {
        return Math.min(slot.weight(), settings.openMax());
    }

    /** Likewise. */
    private long heap(IndexSlot slot) {
        return Math.min(slot.heap(), settings.heap().octets());
    }

    /** Closes a retired slot, and wakes those that wait for its account. */
    private void close(IndexSlot slot) {
        try {
            if (slot.hasFailed()) {
                failures.note();
            }
            slot.close();
        } finally {
            lock.lock();
            try {
                slots.remove(slot.account());
                slotRemoved.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Commits and closes all indexes, which must not be in use. */
    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            slotRemoved.signalAll();
        } finally {
            lock.unlock();
        }
        retireAndClose(IndexSlot::isUnused);
        merges.close();
    }

    /** Keeps an index open until the lease is closed. */
    public final class Lease implements AutoCloseable {
        private final IndexSlot slot;
        private final AccountIndex index;

        private Lease(IndexSlot slot, AccountIndex index) {
            this.slot = slot;
            this.index = index;
        }

        public AccountIndex index() {
            return index;
        }

        /** Only searches count as use. Otherwise new mail would keep each index on the disk. */
        public void noteSearch() {
            slot.noteSearch();
        }

        /** Deletes the index as soon as it is not in use: its files proved damaged. */
        public void discard() {
            Locks.run(lock, slot::discard);
        }

        /** Discards the index if this exception means that its files are damaged or missing. */
        public void discardIfDamaged(IOException failure) {
            if (IndexDirectory.isDamage(failure)) {
                discard();
            }
        }

        /** Notes that the index belongs to the account's log, so that it may be searched. */
        public void trust() {
            if (trusted.size() >= SearchLimits.TRUSTED_INDEXES) {
                trusted.clear(); // they are compared once more
            }
            trusted.add(slot.account());
        }

        /** Whether the index was compared with the account's log since the start. */
        public boolean isTrusted() {
            return trusted.contains(slot.account());
        }

        public boolean isDiscarded() {
            return slot.isDiscarded();
        }

        @Override
        public void close() {
            leave(slot);
        }
    }
}
