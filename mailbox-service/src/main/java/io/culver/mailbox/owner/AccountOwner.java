package io.culver.mailbox.owner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.codec.StoredOutline;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxId;
import io.culver.model.OpId;
import io.culver.model.Quota;
import io.culver.model.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one account in this node's memory, answers most reads from memory, and commits changes to
 * the log. Thread-safe; calls block until the result is known.
 */
public final class AccountOwner {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final AccountWeight weight;
    private final Timeline timeline;
    private final Checkpointer checkpointer;
    private final AccountRequests requests;
    private final CoalescedRead<Head> heads;
    private final RecentMessages recent;

    /** Null until JMAP uses the account. */
    private @Nullable NamedStates states;

    AccountOwner(
            AccountId account,
            OwnerEnvironment environment,
            AccountListener listener,
            DamagedAccounts damaged,
            ResidentAccounts residents) {
        this.account = account;
        this.environment = environment;
        this.damaged = damaged;
        weight = new AccountWeight(() -> residents.weighed(this));
        timeline =
                new Timeline(
                        account,
                        environment,
                        damaged,
                        residents,
                        (seq, mailboxes) -> {
                            listener.changed(seq, mailboxes);
                            followWeight();
                        },
                        this::loadedFrom);
        checkpointer =
                new Checkpointer(account, environment, timeline, damaged, this::afterCheckpoint);
        recent = new RecentMessages(timeline, row());
        heads = new CoalescedRead<>(timeline::head);
        Committer committer = new Committer(account, environment);
        GroupCommit groups =
                new GroupCommit(account, environment, timeline, committer, checkpointer);
        requests =
                new AccountRequests(
                        account,
                        environment,
                        damaged,
                        residents,
                        groups,
                        () ->
                                timeline.firstRead()
                                        .flatMap(it -> residents.spareIds().take(account, it)),
                        this::hasNoEmailIds,
                        this::isAbandoned);
    }

    public AccountId account() {
        return account;
    }

    private OutlineRow row() {
        return new OutlineRow(account, environment.log());
    }

    private void loadedFrom(InstalledCheckpoint read) {
        checkpointer.loadedFrom(read);
    }

    private void afterCheckpoint() {
        known().ifPresent(recent::dropDeleted);
        timeline.known().ifPresent(weight::weigh);
    }

    private boolean hasNoEmailIds() {
        return cachedOutline().nextEmail().equals(AccountState.EMPTY.nextEmail());
    }

    /** A machine that is resumed from a snapshot still has its block, and has used it before. */
    private boolean isAbandoned(EmailId email) {
        return known().or(() -> timeline.knownOutline().map(it -> it.outline().state()))
                .filter(it -> it.lives().precedes(email) || environment.gaps().due(it).isPresent())
                .isPresent();
    }

    private void followWeight() {
        timeline.known().ifPresent(weight::follow);
        timeline.knownOutline().ifPresent(weight::weigh);
    }

    /** Executes a request that is not a retry. See {@link #execute(Attempt, Request)}. */
    @CanIgnoreReturnValue
    public Answer execute(OpId op, Request request) {
        return execute(Attempt.first(op), request);
    }

    /** As {@link #execute(Attempt, Actor, Request)}, for the account's own user. */
    @CanIgnoreReturnValue
    public Answer execute(Attempt attempt, Request request) {
        return execute(attempt, new Actor.Owner(), request);
    }

    /**
     * Executes a request, at most once for each operation id, and returns its answer once that is
     * durable.
     *
     * @throws MailException with the reason if the request is refused; {@code UNAVAILABLE} or
     *     {@code CORRUPTION} if it failed without changing anything; {@code OUTCOME_UNKNOWN} if it
     *     may have been committed
     */
    @CanIgnoreReturnValue
    public Answer execute(Attempt attempt, Actor actor, Request request) {
        if (request instanceof Request.CopyMessages) {
            environment.snapshots().requireRoomForCopies();
        }
        return requests.execute(attempt, actor, request);
    }

    /**
     * Executes a request whose answer is of this kind.
     *
     * @throws MailException as {@link #execute(Attempt, Actor, Request)}; also {@code INVALID} if
     *     the operation id belongs to another kind of request
     */
    public <A extends Answer> A execute(
            Attempt attempt, Actor actor, Request request, Class<A> kind) {
        Answer answer = execute(attempt, actor, request);
        if (!kind.isInstance(answer)) {
            throw new MailException(
                    MailError.INVALID, "The operation id belongs to another request");
        }
        return kind.cast(answer);
    }

    /** Executes a request of the account's own user whose answer is of this kind. */
    public <A extends Answer> A execute(Attempt attempt, Request request, Class<A> kind) {
        return execute(attempt, new Actor.Owner(), request, kind);
    }

    /** Executes several requests in this order, in one commit if possible. */
    public void executeAll(List<Request> all) {
        requests.executeAll(all);
    }

    /** Executes the requests of a plan in one commit, or none. See {@link Request.Planned}. */
    public void executeTogether(String name, Consumer<OpenCommit> plan) {
        execute(new OpId(environment.newId()), new Request.Planned(name, plan));
    }

    /** Skips numbers now if that is due after a gap, as another store would not know of it. */
    public void skipIfDue() {
        if (environment.gaps().due(cachedOutline()).isPresent()) {
            execute(new OpId(environment.newId()), new Request.ReserveEmailIds(1));
        }
    }

    /** The first of {@code count} unused email ids in a row, for contents that are to be stored. */
    public EmailId newEmailIds(int count) {
        return requests.newEmailIds(count);
    }

    /**
     * The account with all changes that any node acknowledged before the call.
     *
     * @throws MailException {@code NO_SUCH_ACCOUNT}, {@code UNAVAILABLE}, {@code CORRUPTION}
     */
    public AccountState current() {
        return damaged.watch(account, () -> timeline.current(heads::read).state());
    }

    /** As {@link #current}, but maybe only the state of an {@link Outline}. */
    public AccountState currentOutline() {
        return outline(true).orElseGet(this::current);
    }

    /** As {@link #cached}, but its messages and remembered answers may be missing. */
    public AccountState cachedOutline() {
        return outline(false).orElseGet(this::cached);
    }

    private Optional<AccountState> outline(boolean isFresh) {
        return damaged.watch(account, () -> timeline.outline(isFresh))
                .map(it -> it.outline().state());
    }

    /** The account up to this head of its log, or later. */
    AccountState upTo(Head head) {
        return damaged.watch(account, () -> timeline.catchUp(head).state());
    }

    /** Usage and limits, including all changes acknowledged before the call. */
    public Quota quota() {
        return currentOutline().quota(environment.standardQuota(account));
    }

    /** The account if it is loaded. Never reads the store. */
    public Optional<AccountState> known() {
        return timeline.known().map(LoadedAccount::state);
    }

    /**
     * The account as this node knows it; changes of other nodes may be missing. Reads the store
     * only if the account is not loaded.
     */
    public AccountState cached() {
        return damaged.watch(account, () -> timeline.loaded().state());
    }

    /** What has changed in the account since an earlier mod-sequence. */
    public AccountChanges changes() {
        return new AccountChanges(
                account, environment, damaged, timeline, heads, recent, checkpointer);
    }

    /** The present state and earlier ones, with the hashes of their entries. */
    public synchronized NamedStates states() {
        if (states == null) {
            states = new NamedStates(account, environment, damaged, timeline, heads);
        }
        return states;
    }

    /** Appends the entries of another site. */
    public LogFollower follower() {
        return new LogFollower(account, environment, damaged, timeline, checkpointer);
    }

    /** The account as it was at this time. Fails as {@link #replay}. */
    public AccountState at(Instant time) {
        return replay(Optional.of(time), (_, _, entry) -> !entry.time().isAfter(time));
    }

    /**
     * Passes all entries after {@code since} to the visitor, and maybe earlier ones, until the
     * visitor stops. Shows nothing from before the retention, even if it is still stored.
     *
     * @param since absent: from the beginning of the retention
     * @return the state before the entry at which the visitor stopped, or the current state if it
     *     did not stop
     * @throws MailException {@code CANNOT} if the time is in the future or before the retained
     *     past; {@code UNAVAILABLE} if the past was trimmed meanwhile; {@code CORRUPTION}
     */
    @CanIgnoreReturnValue
    public AccountState replay(Optional<Instant> since, PastVisitor visitor) {
        KeptPast kept = kept();
        since.ifPresent(kept::require);
        return read(past -> past.replayAfter(kept.since(), since, visitor));
    }

    /**
     * As {@link #replay}, but all entries that are not swept. They reveal a legal hold, so they are
     * not for users or administrators.
     */
    public AccountState replayAll(PastVisitor visitor) {
        return read(past -> past.replay(Optional.empty(), visitor));
    }

    private AccountState read(Function<PastReader, AccountState> replay) {
        Head head = timeline.head();
        var past = new PastReader(account, environment, head);
        return damaged.watch(account, head, () -> replay.apply(past));
    }

    public KeptPast kept() {
        Instant now = environment.clock().instant();
        return new KeptPast(environment.retention(account).begin(), now);
    }

    /** The first UID that is \Recent. RFC 3501 §2.3.2 */
    public Uid recentFrom(MailboxId mailbox) {
        return recent.of(mailbox);
    }

    /**
     * The first UID that is \Recent, for a session that selects the mailbox. The messages are not
     * \Recent for later sessions.
     */
    public Uid claimRecent(MailboxState mailbox) {
        return recent.claim(mailbox);
    }

    /**
     * Marks the new messages of a delta as \Recent for the session that receives it, and for no
     * other.
     */
    public MailboxDelta claimRecent(MailboxId mailbox, MailboxDelta delta) {
        return recent.claim(mailbox, delta);
    }

    /** Whether sessions have taken \Recent from messages, and the store may not know it yet. */
    boolean hasUnstoredClaims() {
        return !recent.isStored();
    }

    /** The number of requests that wait for a commit. */
    int waiting() {
        return requests.waiting();
    }

    /** The approximate heap size of the account, in octets. */
    long weight() {
        return weight.octets();
    }

    boolean isLoaded() {
        return timeline.known().isPresent();
    }

    /** Whether callers wait for a load or a commit, and so keep the account on the heap. */
    boolean isBusy() {
        return requests.isExecuting() || timeline.isLoading();
    }

    /** Whether a checkpoint would make the next load quicker. */
    boolean needsCheckpointAtEviction() {
        return timeline.known().map(LoadedAccount::tailEntries).orElse(0L)
                >= CheckpointLimits.TAIL_ENTRIES_AT_EVICTION;
    }

    /** Leaves the unused email ids to the account's next owner. */
    void leaveEmailIds(SpareEmailIds spares) {
        Optional<EmailIds.Spare> ids = requests.releaseEmailIds();
        // Afterwards, so that the entry is not before their reservation.
        Optional<EntryHash> last = timeline.lastKnown();
        if (ids.isPresent() && last.isPresent()) {
            spares.put(account, last.get(), ids.get());
        }
    }

    void checkpointAtEviction() {
        checkpointer.checkpoint(CheckpointLimits.TAIL_ENTRIES_AT_EVICTION);
    }

    /**
     * The task that stores the outline and the marks of \Recent, unless the log has both. It keeps
     * no messages on the heap.
     */
    Optional<Runnable> outlineWrite() {
        OutlineRow row = row();
        return (hasUnstoredClaims() ? timeline.known() : timeline.withoutOutline())
                .map(this::outlineOf)
                .map(it -> () -> row.write(it));
    }

    /** Stores the marks of \Recent now. */
    void storeClaims() {
        timeline.known()
                .map(this::outlineOf)
                .filter(row()::write)
                .ifPresent(it -> recent.stored(it.marks()));
    }

    private StoredOutline outlineOf(LoadedAccount now) {
        return new StoredOutline(
                Outline.of(now.state()), now.head().hash(), now.tailOctets(), recent.marks());
    }

    /** Deletes contents past their retention. Returns whether there may have been any. */
    boolean sweep() {
        return checkpointer.sweep();
    }

    void dropPast() {
        checkpointer.dropPast();
    }

    /**
     * Refuses new requests, waits at most {@code patience} for the others, and writes a checkpoint
     * and the outline.
     */
    void close(Duration patience) {
        requests.close(patience);
        checkpointer.close();
        outlineWrite().ifPresent(Runnable::run);
    }
}
