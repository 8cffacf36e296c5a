package io.culver.mailbox.owner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.RecentChanges;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.runtime.Locks;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One account's log as far as this node has read it. Reading the loaded state takes no lock;
 * replacing it does.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The loaded state results from all entries of the log up to its sequence number, each
 *       checked against the hash chain.
 *   <li>The sequence number never decreases. {@link #publish} checks it.
 *   <li>The listener is notified of each increase, in order; once, except that an outline and a
 *       load may report the same entry.
 *   <li>Until the account is loaded, its outline may stand in. It is read before the head from
 *       which the account is loaded, so a load never goes back behind it.
 * </ul>
 */
final class Timeline {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final ResidentAccounts residents;
    private final LogReader log;
    private final AccountListener listener;
    private final Consumer<InstalledCheckpoint> onLoad;
    private final ReentrantLock lock = new ReentrantLock();

    /** Null until the messages are first needed. Written under the lock only. */
    private volatile @Nullable LoadedAccount loaded;

    /** Null once the account is loaded. Written under the lock only. */
    private volatile @Nullable OutlinedAccount outlined;

    /** The last entry that this node committed without storing an outline. */
    private volatile ModSeq lastWithoutOutline = ModSeq.ZERO;

    /** The hash of the entry at which the log was first read. Written under the lock only. */
    private volatile @Nullable EntryHash firstRead;

    private final AtomicLong reads = new AtomicLong();

    /**
     * The history that was last read from the log, with what followed. While mail is imported, each
     * search requests the changes that the index does not include yet.
     */
    private volatile SoftReference<RecentChanges> lastRead = new SoftReference<>(null);

    /**
     * Reads nothing yet.
     *
     * @param onLoad receives the checkpoint each time that the account is loaded from one
     */
    Timeline(
            AccountId account,
            OwnerEnvironment environment,
            DamagedAccounts damaged,
            ResidentAccounts residents,
            AccountListener listener,
            Consumer<InstalledCheckpoint> onLoad) {
        this.account = account;
        this.environment = environment;
        this.damaged = damaged;
        this.residents = residents;
        this.log = new LogReader(account, environment.log());
        this.listener = listener;
        this.onLoad = onLoad;
    }

    /** The account if it is loaded. Never reads the store. */
    Optional<LoadedAccount> known() {
        return Optional.ofNullable(loaded);
    }

    /** Grows when the account is loaded, and when entries of another node are applied to it. */
    long reads() {
        return reads.get();
    }

    /** The entry at which this timeline has found the log. Never reads the store. */
    Optional<EntryHash> firstRead() {
        return Optional.ofNullable(firstRead);
    }

    /** The last entry that is in memory. */
    Optional<EntryHash> lastKnown() {
        return known().map(LoadedAccount::head)
                .or(() -> knownOutline().map(OutlinedAccount::head))
                .flatMap(Head::hash);
    }

    private void noteFirstRead(Head head) {
        if (firstRead == null) {
            firstRead = head.predecessor(account);
        }
    }

    /** Whether the account is being loaded for the first time, or waits for its turn. */
    boolean isLoading() {
        return loaded == null && lock.isLocked();
    }

    /** The account as this node knows it. Reads the store only if it is not loaded yet. */
    LoadedAccount loaded() {
        LoadedAccount now = loaded;
        if (now != null) {
            return now;
        }
        return locked(() -> {
            LoadedAccount meanwhile = loaded;
            return meanwhile != null ? meanwhile : load();
        });
    }

    /** The outline, if it stands in for the account. Never reads the store. */
    Optional<OutlinedAccount> knownOutline() {
        return Optional.ofNullable(outlined);
    }

    /**
     * The account's outline. Absent if the account is loaded, which this does if the store has no
     * outline to use.
     *
     * @param isFresh whether it must have all changes that were acknowledged before the call
     */
    Optional<OutlinedAccount> outline(boolean isFresh) {
        if (loaded != null) {
            return Optional.empty();
        }
        return locked(() -> {
            if (loaded == null && (isFresh || outlined == null)) {
                useOutline(readOutline());
            }
            return knownOutline();
        });
    }

    /** As a fresh {@link #outline}, but may return a rough one, which this does not keep. */
    Optional<FollowedAccount> outlineToFollow() {
        return locked(() -> {
            if (loaded != null) {
                return Optional.empty();
            }
            OutlinedHead read = readOutline();
            Optional<FollowedAccount> rough = FollowedAccount.rough(account, read);
            if (rough.isPresent()) {
                return rough;
            }
            useOutline(read);
            return knownOutline().map(FollowedAccount::exact);
        });
    }

    private OutlinedHead readOutline() {
        environment.metrics().headRead();
        OutlinedHead read = damaged.outlinedHead(account).orElseThrow(MailException::noSuchAccount);
        read.head().requireReadable();
        OutlinedAccount before = outlined;
        if (before != null) {
            LogReader.requireNoFork(before.head(), read.head());
        }
        return read;
    }

    private void useOutline(OutlinedHead read) {
        Optional<OutlinedAccount> found = OutlinedAccount.of(account, read);
        if (found.isEmpty()) {
            residents.load(account, expect -> loadFromLatest(read.head(), expect));
            return;
        }
        environment.metrics().outlineRead();
        publish(found.get(), mailboxesOf(found.get()));
    }

    private static Set<MailboxId> mailboxesOf(OutlinedAccount account) {
        return account.outline().state().mailboxes().stream()
                .map(MailboxState::id)
                .collect(Collectors.toSet());
    }

    private void publish(OutlinedAccount next, Set<MailboxId> changed) {
        OutlinedAccount before = outlined;
        noteFirstRead(next.head());
        outlined = next;
        if (before == null || next.head().seq().isAfter(before.head().seq())) {
            listener.changed(next.head().seq(), changed);
        }
    }

    /** The loaded account, if this node made its last change and stored no outline with it. */
    Optional<LoadedAccount> withoutOutline() {
        return known().filter(
                        it -> it.seq().isAfter(ModSeq.ZERO) && it.seq().equals(lastWithoutOutline));
    }

    /** The account with all changes before the call. A load reads the head itself. */
    LoadedAccount current(Supplier<Head> latest) {
        // Callers who find a load running share one read, instead of failing one after the other.
        if (loaded == null && lock.tryLock()) {
            try {
                if (loaded == null) {
                    return load();
                }
            } finally {
                lock.unlock();
            }
        }
        return catchUp(latest.get());
    }

    /** The account up to this head or later. */
    @CanIgnoreReturnValue
    LoadedAccount catchUp(Head head) {
        LoadedAccount now = loaded();
        LogReader.requireNoFork(now.head(), head);
        if (!head.seq().isAfter(now.seq()) && head.checkpoint().equals(now.head().checkpoint())) {
            return now;
        }
        return locked(() -> {
            try {
                return readUpTo(head);
            } catch (MailException failure) {
                boolean wasTrimmed = head().floor().isAfter(loaded().seq());
                if (!wasTrimmed) {
                    throw failure;
                }
                return load();
            }
        });
    }

    private LoadedAccount readUpTo(Head head) {
        LoadedAccount now = loaded();
        if (head.floor().isAfter(now.seq())) {
            return load();
        }
        Set<MailboxId> changed = new HashSet<>();
        LoadedAccount next = readEntries(now, head, changed);
        boolean hasNewerCheckpoint = !checkpointed(next.head()).isAfter(checkpointed(head));
        publish(
                hasNewerCheckpoint ? next.checkpointed(head.checkpoint(), head.floor()) : next,
                changed);
        return next;
    }

    private static ModSeq checkpointed(Head head) {
        return head.checkpoint().map(Checkpoint::seq).orElse(ModSeq.ZERO);
    }

    private LoadedAccount readEntries(LoadedAccount from, Head end, Set<MailboxId> changed) {
        LoadedAccount next = from;
        while (end.seq().isAfter(next.seq())) {
            next = readPage(next, end, changed);
            reads.incrementAndGet();
        }
        return next;
    }

    private LoadedAccount readPage(LoadedAccount from, Head end, Set<MailboxId> changed) {
        List<LogReader.Step> steps = log.next(from.head(), end);
        AccountState state = from.state();
        List<RecentChanges.Committed> changes = new ArrayList<>();
        for (LogReader.Step it : steps) {
            environment.largest().require(account, state, it.entry().change());
            state = it.applyTo(state);
            changes.add(it.committed());
            changed.addAll(it.entry().change().mailboxes());
        }
        return from.advance(state, changes, steps.getLast().commit(), steps.getLast().hash());
    }

    /** Applies a commit of this node, unless its entries were read from the log already. */
    void committed(DecidedGroup group, Commit commit) {
        locked(() -> {
            LoadedAccount now = loaded();
            if (now.seq().equals(group.base().seq())) {
                publish(group.after(now, commit), group.changedMailboxes());
            }
            lastWithoutOutline = group.base().head().after(commit).seq();
            return now;
        });
    }

    /**
     * Applies a commit that was decided on the outline. The account may have been loaded meanwhile.
     */
    void committed(DecidedGroup group, Commit commit, OutlinedAccount after) {
        locked(() -> {
            LoadedAccount now = loaded;
            if (now == null) {
                if (knownOutline()
                        .filter(it -> it.head().seq().isAfter(after.head().seq()))
                        .isEmpty()) {
                    publish(after, group.changedMailboxes());
                }
            } else if (now.head().endsAtSameEntryAs(group.base().head())) {
                publish(group.appliedTo(now, commit), group.changedMailboxes());
            }
            return after;
        });
    }

    /** Applies a commit with the entries of another site, without loading the account. */
    void followed(FollowedAccount followed) {
        OutlinedAccount after = followed.outlined();
        locked(() -> {
            OutlinedAccount before = outlined;
            if (loaded != null) {
                catchUp(after.head());
            } else if (followed.isRough()) {
                outlined = null;
                listener.changed(after.head().seq(), mailboxesOf(after));
            } else if (before == null || after.head().seq().isAfter(before.head().seq())) {
                publish(after, mailboxesOf(after));
            }
            return after;
        });
    }

    /** Replaces checkpoint, floor or history; the state stays the same. */
    void update(UnaryOperator<LoadedAccount> change) {
        locked(() -> loaded = change.apply(loaded()));
    }

    private void publish(LoadedAccount next, Set<MailboxId> changed) {
        LoadedAccount before = loaded;
        if (before != null && before.seq().isAfter(next.seq())) {
            throw new IllegalStateException(
                    "account went back from " + before.seq() + " to " + next.seq());
        }
        noteFirstRead(next.head());
        loaded = next;
        outlined = null;
        if (before == null || next.seq().isAfter(before.seq())) {
            listener.changed(next.seq(), changed);
        }
    }

    /** Loads the account from its checkpoint and the log after it. */
    private LoadedAccount load() {
        return residents.load(account, expect -> loadFromLatest(head(), expect));
    }

    private LoadedAccount loadFromLatest(Head latest, LongConsumer expect) {
        return DamagedAccounts.readStable(latest, this::head, head -> load(head, expect));
    }

    private LoadedAccount load(Head head, LongConsumer expect) {
        CheckpointReader.Read read =
                head.checkpoint()
                        .map(it -> new CheckpointReader(account, environment).read(it, expect))
                        .orElse(CheckpointReader.Read.NOTHING);
        AccountState state = read.state();
        Head at =
                new Head(state.seq(), head.commit(), read.hash(), head.checkpoint(), head.floor());
        if (state.seq().isAfter(head.seq())) {
            throw LogReader.broken("The log ends before its checkpoint");
        }
        LogReader.requireNoFork(at, head);
        Set<MailboxId> changed = new HashSet<>();
        LoadedAccount next =
                readEntries(
                        new LoadedAccount(state, RecentChanges.beginningAfter(state.seq()), at, 0),
                        head,
                        changed);
        state.mailboxes().forEach(it -> changed.add(it.id()));
        onLoad.accept(read.stored());
        reads.incrementAndGet();
        publish(next, changed);
        return next;
    }

    /**
     * Reads the head of the log. Fails with {@code NO_SUCH_ACCOUNT} if there is no log, or as
     * {@link Head#requireReadable}.
     */
    Head head() {
        environment.metrics().headRead();
        Head head = damaged.head(account).orElseThrow(MailException::noSuchAccount);
        head.requireReadable();
        return head;
    }

    /**
     * The account with all changes after {@code since}, or only with those in memory if the log no
     * longer has them all.
     */
    LoadedAccount reachingBackTo(ModSeq since) {
        RecentChanges known = lastRead.get(); // before loaded(), which only gets newer
        LoadedAccount now = loaded();
        if (now.history().reachesBackTo(since)) {
            return now;
        }
        if (known != null
                && known.reachesBackTo(since)
                && now.history().reachesBackTo(known.upTo())) {
            return now.with(remember(known.joined(now.history())));
        }
        if (now.head().floor().isAfter(since)) {
            return now;
        }
        try {
            return now.with(remember(log.history(since, now.head())));
        } catch (MailException failure) {
            boolean wasTrimmed = head().floor().isAfter(since);
            if (!wasTrimmed) {
                throw failure;
            }
            return now;
        }
    }

    private RecentChanges remember(RecentChanges history) {
        lastRead =
                new SoftReference<>(
                        history.newest(
                                CheckpointLimits.READ_AGAIN_ENTRIES,
                                CheckpointLimits.READ_AGAIN_OCTETS));
        return history;
    }

    private <T> T locked(Supplier<T> step) {
        return Locks.get(lock, step);
    }
}
