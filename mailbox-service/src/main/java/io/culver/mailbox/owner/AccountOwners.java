package io.culver.mailbox.owner;

import io.culver.mailbox.codec.StoredOutline;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.RecentMarks;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Quota;
import io.culver.model.QuotaLimits;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The accounts that this node has in memory, as many as fit. Thread-safe. */
public final class AccountOwners implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AccountOwners.class);

    /** How long running requests may take when the node stops. */
    private static final Duration PATIENCE = MailboxLimits.COMMIT_TIME.plusSeconds(5);

    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final AccountLosses losses;
    private final ResidentAccounts owners;
    private final DataSize heap;
    private final AccountListeners listeners = new AccountListeners();
    private final AccountStatuses statuses;
    private final AccountRetention retention;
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
        losses = new AccountLosses(environment, damaged);
        owners =
                new ResidentAccounts(
                        heap,
                        MemoryLimits.LOAD_WAIT,
                        environment.executor(),
                        environment.metrics());
        statuses = new AccountStatuses(environment.log(), damaged, owners, this::wholeState);
        retention = new AccountRetention(environment, damaged, this::owner);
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

    public AccountListeners listeners() {
        return listeners;
    }

    public AccountStatuses statuses() {
        return statuses;
    }

    public AccountLosses losses() {
        return losses;
    }

    public AccountRetention retention() {
        return retention;
    }

    public DeletionGuard guard() {
        return environment.guard();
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
        Head head = damaged.watch(account, () -> damaged.requireHead(account));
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
        Head head = damaged.requireHead(account);
        return damaged.watch(
                account,
                head,
                () -> new PastReader(account, environment, head).follow(known, near, visitor));
    }

    /**
     * Whether the account is in memory, and this is its last change there. Never reads the store.
     */
    public boolean isLoadedAt(AccountId account, ModSeq seq) {
        return owners.find(account)
                .flatMap(AccountOwner::known)
                .filter(it -> it.seq().equals(seq))
                .isPresent();
    }

    /** The account's last change, by one read. Can fail with {@code NO_SUCH_ACCOUNT}. */
    public ModSeq lastChange(AccountId account) {
        return damaged.requireHead(account).seq();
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

    /**
     * The annotations of the account itself, with all changes acknowledged before the call. For any
     * node, as it loads nothing: absent if that would be necessary.
     */
    public Optional<Annotations> annotations(AccountId account) {
        return owners.find(account)
                .filter(AccountOwner::isLoaded)
                .map(it -> it.current().annotations())
                .or(() -> new OutlineRow(account, environment.log()).annotations());
    }

    private Quota storedQuota(AccountId account) {
        try {
            return damaged.requireHead(account)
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
                (seq, mailboxes) -> listeners.changed(account, seq, mailboxes),
                damaged,
                owners);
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

    /**
     * Verifies the stored state of an account, and the state in this node's memory. Repairs
     * nothing. If there are differences, the account is frozen, unless a newer version wrote the
     * data; if there are none, it accepts changes again. Can fail with {@code NO_SUCH_ACCOUNT}.
     */
    public Verification verify(AccountId account) {
        for (int attempt = 1; ; attempt++) {
            Optional<AccountState> known = owners.find(account).flatMap(AccountOwner::known);
            Head head = damaged.requireHead(account);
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

    /**
     * Stores from which messages sessions have taken \Recent, for the next owner of each account.
     */
    public void storeRecentMarks() {
        Parallel.forEach(
                environment.executor(),
                CheckpointLimits.CLOSED_AT_ONCE,
                owners.all().stream().filter(AccountOwner::hasUnstoredClaims).toList(),
                AccountOwner::storeClaims);
    }

    /**
     * Takes \Recent from all messages of an account that has arrived from another server, where its
     * users have seen them. Does not load the account.
     */
    public void claimAllRecent(AccountId account, AccountState arrived) {
        var _ =
                new OutlineRow(account, environment.log())
                        .write(StoredOutline.NONE.with(RecentMarks.aboveAll(arrived)));
    }

    /** Reads a log for another site, whatever its status is. */
    public ShippedLog shipped(AccountId account) {
        return new ShippedLog(account, environment);
    }

    /** Replays the account's retention. */
    public RestorablePast restorablePast(AccountId account) {
        return new RestorablePast(owner(account), environment);
    }

    /** Drops all accounts from memory, as their logs may be replaced. */
    public void evictAll() {
        owners.all().forEach(it -> owners.remove(it.account()));
    }

    /** Replaces the state of an account as a whole. */
    public WholeState wholeState(AccountId account) {
        return new WholeState(account, environment, () -> owners.remove(account));
    }

    /** Reads an account from another log and its objects. */
    public WholeState wholeState(AccountId account, AccountLog other, SnapshotStore objects) {
        return new WholeState(account, environment.with(other).with(objects), () -> {});
    }

    /** The limits of an account without its own settings. May read the store. */
    public QuotaLimits standardQuota(AccountId account) {
        return environment.standardQuota(account);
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
