package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Quota;
import io.culver.model.QuotaLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The accounts that this node has in memory, as many as fit. Thread-safe. */
public final class AccountOwners implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AccountOwners.class);

    /** How long running requests may take when the node stops. */
    private static final Duration PATIENCE = MailboxLimits.COMMIT_TIME.plusSeconds(5);

    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final ResidentAccounts owners;
    private final DataSize heap;
    private final ConcurrentMap<AccountId, List<AccountListener>> listeners =
            new ConcurrentHashMap<>();
    private volatile BiConsumer<AccountId, ModSeq> everyChange = (_, _) -> {};
    private volatile boolean isClosed;

    /**
     * Starts without any account.
     *
     * @param heap that loaded accounts may take, approximately
     */
    public AccountOwners(OwnerEnvironment environment, DataSize heap) {
        this.environment = environment;
        this.heap = heap;
        damaged = new DamagedAccounts(environment.log(), environment.metrics());
        owners =
                new ResidentAccounts(
                        heap,
                        MemoryLimits.LOAD_WAIT,
                        environment.executor(),
                        environment.metrics());
        environment.metrics().countWaiting(this::waiting);
        environment.metrics().countAccounts(() -> owners.all().size());
        environment.metrics().weighAccounts(this::octets, heap);
    }

    private int waiting() {
        return owners.all().stream().mapToInt(AccountOwner::waiting).sum();
    }

    private long octets() {
        return owners.all().stream().mapToLong(AccountOwner::weight).sum();
    }

    /**
     * The account's owner on this node. The owner loads the account on first use, which fails with
     * {@code NO_SUCH_ACCOUNT} if the account does not exist. Callers must not keep the owner, as it
     * may be evicted and replaced.
     */
    public AccountOwner owner(AccountId account) {
        if (isClosed) {
            throw new MailException(MailError.UNAVAILABLE, "Shutting down");
        }
        return owners.use(account, this::newOwner);
    }

    /**
     * The account's usage and limits, for lists of many accounts. If the account is not in memory,
     * they are usually those of its latest checkpoint, which may lack recent changes, but costs
     * only two reads.
     */
    public Quota quota(AccountId account) {
        return owners.find(account).map(AccountOwner::quota).orElseGet(() -> storedQuota(account));
    }

    /**
     * The account with all changes acknowledged before the call, if there are any after {@code
     * since}. Otherwise this costs one read, and neither loads the account nor keeps it in memory.
     * Fails as {@link AccountOwner#current}.
     */
    public Optional<AccountState> changedSince(AccountId account, ModSeq since) {
        environment.metrics().headRead();
        Head head = damaged.watch(account, () -> head(account));
        return head.seq().isAfter(since)
                ? Optional.of(owner(account).upTo(head))
                : Optional.empty();
    }

    /**
     * The account with all changes acknowledged before the call. If it is not in memory, it does
     * not stay there. Fails as {@link AccountOwner#current}.
     */
    public AccountState peek(AccountId account) {
        return owners.find(account)
                .filter(AccountOwner::isLoaded)
                .orElseGet(() -> newOwner(account))
                .current();
    }

    /**
     * Passes the retained entries after {@code known} to the visitor, until it stops. Does not load
     * the account. Fails as {@link AccountOwner#current}.
     *
     * @param near used instead of a checkpoint if it is not after {@code known}
     * @return the entry before the one at which the visitor stopped, or else the last one
     */
    public Bookmark follow(
            AccountId account, ModSeq known, Optional<Bookmark> near, PastVisitor visitor) {
        Head head = head(account);
        return damaged.watch(
                account,
                head,
                () -> new PastReader(account, environment, head).follow(known, near, visitor));
    }

    /** The account's last change, by one read. Can fail with {@code NO_SUCH_ACCOUNT}. */
    public ModSeq lastChange(AccountId account) {
        return head(account).seq();
    }

    /** The last changes of those of a few accounts whose logs are open, by one read. */
    public Map<AccountId, ModSeq> lastChanges(List<AccountId> accounts) {
        accounts.forEach(_ -> environment.metrics().headRead());
        return environment.log().heads(accounts).entrySet().stream()
                .filter(it -> it.getValue().isOpen())
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().seq()));
    }

    /**
     * As {@link #quota}, with all changes. That is one read if the account has an outline. If it is
     * not in memory, it does not stay there.
     */
    public Quota currentQuota(AccountId account) {
        return owners.find(account).orElseGet(() -> newOwner(account)).quota();
    }

    private Quota storedQuota(AccountId account) {
        try {
            return head(account)
                    .checkpoint()
                    .flatMap(new CheckpointReader(account, environment)::quota)
                    .orElseGet(() -> newOwner(account).quota());
        } catch (MailException _) { // such as a checkpoint that was just replaced
            return newOwner(account).quota();
        }
    }

    private AccountOwner newOwner(AccountId account) {
        return new AccountOwner(
                account,
                environment,
                (seq, mailboxes) -> notifyListeners(account, seq, mailboxes),
                damaged,
                owners);
    }

    private void notifyListeners(AccountId account, ModSeq seq, Set<MailboxId> mailboxes) {
        guarded(account, () -> everyChange.accept(account, seq));
        for (AccountListener it : listeners.getOrDefault(account, List.of())) {
            guarded(account, () -> it.changed(seq, mailboxes));
        }
    }

    /** A failure of the listener must not affect the change, which is already committed. */
    private static void guarded(AccountId account, Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException bug) {
            log.atError()
                    .addKeyValue("account", account)
                    .setCause(bug)
                    .log("Listener failed; sessions learn of the change later");
        }
    }

    /**
     * Sets a listener for changes of every account. It must return at once and not call any owner.
     */
    public void onEveryChange(BiConsumer<AccountId, ModSeq> listener) {
        everyChange = listener;
    }

    /**
     * The loaded accounts that were used last, up to half of the heap for accounts: more would push
     * the busy accounts out of a node that takes them over.
     */
    public List<AccountId> recentlyUsed() {
        List<AccountId> used = new ArrayList<>();
        long left = heap.octets() / 2;
        for (AccountOwner owner : owners.all().reversed()) {
            if (left > 0 && owner.isLoaded()) {
                used.add(owner.account());
                left -= owner.weight();
            }
        }
        return used;
    }

    /** The number of accounts that have a listener. */
    public int listenedTo() {
        return listeners.size();
    }

    /** Whether the account has a listener. */
    public boolean isListenedTo(AccountId account) {
        return listeners.containsKey(account);
    }

    /**
     * Verifies the stored state of an account, and the state in this node's memory. Repairs
     * nothing. If there are differences, the account is frozen, unless a newer version wrote the
     * data; if there are none, it accepts changes again. Can fail with {@code NO_SUCH_ACCOUNT}.
     */
    public Verification verify(AccountId account) {
        for (int attempt = 1; ; attempt++) {
            Optional<AccountState> known = owners.find(account).flatMap(AccountOwner::known);
            Head head = head(account);
            Verification verification =
                    new AccountVerifier(account, environment, head, known).verify();
            List<String> differences = verification.differences();
            if (differences.isEmpty()) {
                damaged.forget(account, head);
                return verification;
            }
            if (damaged.isCurrent(account, head)) {
                damaged.note(account, differences.getFirst(), verification.hasNewer());
                return verification;
            }
            if (attempt == CheckpointLimits.LOAD_ATTEMPTS) {
                throw DamagedAccounts.replaced();
            }
        }
    }

    private Head head(AccountId account) {
        return damaged.head(account)
                .orElseThrow(() -> new MailException(MailError.NO_SUCH_ACCOUNT, "No such account"));
    }

    /**
     * Deletes contents that are past their retention. Checkpoints do that too, but an account that
     * does not change gets no new ones. If there is nothing to delete, this costs a few small reads
     * and does not load the account.
     *
     * @return whether there may have been something to delete
     */
    public boolean sweep(AccountId account) {
        Optional<Head> head = damaged.head(account);
        return head.filter(it -> !it.isFollowing()).isPresent()
                && damaged.isSound(account)
                && isSweepDue(account, head.get())
                && owner(account).sweep();
    }

    private boolean isSweepDue(AccountId account, Head head) {
        try {
            return damaged.watch(account, head, () -> isDue(account, head));
        } catch (MailException failure) {
            if (damaged.isCurrent(account, head)) {
                throw failure;
            }
            return false; // the checkpoint was replaced, and the new one has swept
        }
    }

    private boolean isDue(AccountId account, Head head) {
        InstalledCheckpoint stored =
                head.checkpoint()
                        .map(new CheckpointReader(account, environment)::readInstalled)
                        .orElse(InstalledCheckpoint.NOTHING);
        return new Sweeper(account, environment, environment.retention(account))
                .isDue(head, stored);
    }

    /**
     * Makes an account inaccessible on all nodes. Sessions that have it open lose access when they
     * next read its log. The account's data are kept.
     */
    public void close(AccountId account) {
        environment.log().close(account);
        owners.remove(account);
        var _ = damaged.head(account); // a deleted account does not count as damaged
    }

    /**
     * Makes a closed account accessible again, unless it followed another server. Fails with {@code
     * NO_SUCH_ACCOUNT} if it has been removed.
     */
    public void open(AccountId account) {
        boolean follows =
                environment
                        .log()
                        .head(account)
                        .filter(Head::isClosed)
                        .filter(wholeState(account)::wasFollowing)
                        .isPresent();
        environment
                .log()
                .setStatus(
                        account,
                        Head.Status.CLOSED,
                        follows ? Head.Status.FOLLOWING : Head.Status.OPEN);
    }

    /** Fails unless the account accepts changes. See {@link Head#requireOpen} */
    public void requireOpen(AccountId account) {
        head(account).requireOpen();
    }

    /** Whether the account accepts changes, or why not. Fails with {@code NO_SUCH_ACCOUNT}. */
    public Head.Status status(AccountId account) {
        return head(account).status();
    }

    /** Whether the account follows another server. */
    public boolean isFollowing(AccountId account) {
        return environment.log().head(account).filter(Head::isFollowing).isPresent();
    }

    /** Replaces the state of an account as a whole. */
    public WholeState wholeState(AccountId account) {
        return new WholeState(account, environment, () -> owners.remove(account));
    }

    /** Reads an account from another log, with the objects of this store. */
    public WholeState wholeState(AccountId account, AccountLog other) {
        return new WholeState(account, environment.with(other), () -> {});
    }

    /**
     * Makes an account refuse changes on all nodes, as it is being moved to another service. It can
     * still be read. Fails with {@code CORRUPTION} if the account is damaged.
     *
     * @return whether it accepted changes before
     */
    public boolean hold(AccountId account) {
        boolean wasOpen = head(account).isOpen();
        environment.log().setStatus(account, Head.Status.OPEN, Head.Status.MOVING);
        Head held = head(account);
        if (held.status() != Head.Status.MOVING) {
            held.requireOpen();
            throw new MailException(MailError.UNAVAILABLE, "The account was released meanwhile");
        }
        return wasOpen;
    }

    /** Makes an account accept changes again that was held for a move. */
    public void release(AccountId account) {
        environment.log().setStatus(account, Head.Status.MOVING, Head.Status.OPEN);
    }

    /** The limits of an account without its own settings. May read the store. */
    public QuotaLimits standardQuota(AccountId account) {
        return environment.standardQuota(account);
    }

    /** How far back the past of an account is kept. */
    public Duration retention(AccountId account) {
        return environment.retention(account).period();
    }

    /**
     * Sets how far back the past of an account is kept. A longer period applies from now on; after
     * a shorter one, data are deleted an hour later at the earliest.
     *
     * @param period absent: as far as that of accounts without a setting of their own
     */
    public void setRetention(AccountId account, Optional<Duration> period) {
        Instant now = environment.clock().instant();
        Instant from = environment.retention(account).deletedBefore(now);
        environment.retentions().put(account, new RetentionSetting(period, now, from));
    }

    /** Whether an account can be restored that was deleted at this time. */
    public boolean isWithinRetention(AccountId account, Instant time) {
        return !time.isBefore(environment.retention(account).begin(environment.clock().instant()));
    }

    /** Whether the data of an account that was deleted at this time may be removed. */
    public boolean isBeyondRetention(AccountId account, Instant time) {
        Retention retention = environment.retention(account);
        return !time.isAfter(retention.oldestKept(environment.clock().instant()));
    }

    /**
     * Deletes all data of a closed account. Can be repeated after a failure.
     *
     * @param pause called between batches, to limit the rate; may throw to stop
     */
    public void remove(AccountId account, Runnable pause) {
        new AccountRemover(account, environment, pause).remove();
    }

    /** Deletes all contents of a closed account at once, and keeps the rest until it is removed. */
    public void removeContents(AccountId account) {
        new AccountRemover(account, environment, () -> {}).removeContents();
    }

    /**
     * A time of deletion that is too long ago to restore the account, and with which it is removed
     * half an hour from now, when uploads that are under way have noticed the deletion.
     */
    public Instant removedSoon(AccountId account) {
        return environment
                .clock()
                .instant()
                .minus(environment.retention(account).keptPeriod())
                .minus(RetentionLimits.SWEEP_DELAY.dividedBy(2));
    }

    /**
     * Notifies a listener of the account's changes, as this node commits or reads them, until the
     * returned object is closed.
     */
    public Listening listen(AccountId account, AccountListener listener) {
        listeners.merge(
                account,
                List.of(listener),
                (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        return () ->
                listeners.computeIfPresent(
                        account,
                        (_, all) -> {
                            List<AccountListener> rest =
                                    all.stream().filter(it -> !it.equals(listener)).toList();
                            return rest.isEmpty() ? null : rest;
                        });
    }

    /** A registration of a listener. Closing it ends the notifications. */
    @FunctionalInterface
    public interface Listening extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Refuses new requests, finishes running ones and writes checkpoints, as many as there is time
     * for.
     */
    @Override
    public void close() {
        isClosed = true;
        Queue<AccountOwner> left = new ConcurrentLinkedQueue<>(owners.all());
        long end = System.nanoTime() + CheckpointLimits.CLOSING_TIME.toNanos();
        Parallel.map(
                environment.executor(),
                Collections.nCopies(CheckpointLimits.CLOSED_AT_ONCE, left),
                queue -> closeAll(queue, end));
        if (!left.isEmpty()) {
            // Nothing is lost: the next owner replays more of the log.
            log.atWarn()
                    .addKeyValue("accounts", left.size())
                    .log("No time left for checkpoints; these accounts load more slowly next time");
        }
    }

    private static boolean closeAll(Queue<AccountOwner> queue, long end) {
        AccountOwner next = queue.poll();
        while (next != null) {
            next.close(PATIENCE);
            next = System.nanoTime() < end ? queue.poll() : null;
        }
        return true;
    }
}
