package io.culver.mailbox.owner;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.Superseded;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.FollowingMark;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.NewLife;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Replaces the state of an account by a checkpoint, above which its log begins anew. So the state
 * can have numbers that no entries would give it. Each replacement is conditional on the one before
 * it: of two callers, one fails.
 */
public final class WholeState {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Runnable evict;

    /**
     * @param evict drops the account from this node's memory
     */
    WholeState(AccountId account, OwnerEnvironment environment, Runnable evict) {
        this.account = account;
        this.environment = environment;
        this.evict = evict;
    }

    /** A state, and the head of the log that it ends at. */
    public record Stored(Head head, AccountState state) {}

    /**
     * Reads an account that is open or follows another server. Fails with {@code NO_SUCH_ACCOUNT}.
     */
    public Stored read() {
        Head head = head();
        if (!head.isFollowing()) {
            head.requireOpen();
        }
        return read(head, checkpoint(head));
    }

    /** The same, also if the account is deleted, frozen or held. */
    public Stored readAny() {
        Head head = head();
        return read(head, checkpoint(head));
    }

    private CheckpointReader.Read checkpoint(Head head) {
        return head.checkpoint()
                .map(new CheckpointReader(account, environment)::read)
                .orElse(CheckpointReader.Read.NOTHING);
    }

    private Stored read(Head head, CheckpointReader.Read read) {
        AccountState state = read.state();
        var log = new LogReader(account, environment.log());
        while (head.seq().isAfter(state.seq())) {
            for (LogReader.Step step : log.after(state.seq(), head)) {
                state = step.seq().isAfter(head.seq()) ? state : step.applyTo(state);
            }
        }
        return new Stored(head, state);
    }

    /**
     * The account's quota settings, whatever its status is, from the root of its checkpoint and the
     * entries after that. Fails with {@code NO_SUCH_ACCOUNT}.
     */
    public Map<QuotaResource, QuotaSetting> quotaSettings() {
        return DamagedAccounts.readStable(head(), this::head, this::quotaSettings);
    }

    private Map<QuotaResource, QuotaSetting> quotaSettings(Head head) {
        Map<QuotaResource, QuotaSetting> settings =
                head.checkpoint()
                        .map(it -> new CheckpointReader(account, environment).root(it).quota())
                        .orElse(Map.of());
        ModSeq seq = head.checkpoint().map(Checkpoint::seq).orElse(ModSeq.ZERO);
        var log = new LogReader(account, environment.log());
        while (head.seq().isAfter(seq)) {
            for (LogReader.Step step : log.after(seq, head)) {
                if (step.entry().change() instanceof Change.QuotaChanged(var changed)) {
                    settings = changed;
                }
                seq = step.seq();
            }
        }
        return settings;
    }

    private Head head() {
        return environment.log().head(account).orElseThrow(MailException::noSuchAccount);
    }

    /** Whether the log or its retained past has this entry. */
    public boolean has(EntryId entry) {
        Head head = head();
        return !entry.seq().isAfter(head.seq())
                && new PastReader(account, environment, head)
                        .hashOf(entry.seq())
                        .equals(Optional.of(entry.hash()));
    }

    /**
     * Begins a new life, and keeps the log's status and its past. Fails with {@code CORRUPTION} if
     * the account is damaged.
     *
     * @param given the numbers of another life, if they are known
     * @param beforeRenewal gets the state whose mailboxes are about to get a new UIDVALIDITY
     * @return the state from which it goes on; absent if others changed the account meanwhile
     */
    public Optional<AccountState> beginLife(
            Optional<AccountState.Counters> given, Consumer<AccountState> beforeRenewal) {
        return beginLife(head(), given, beforeRenewal);
    }

    /** The same, only if the log still has this head. */
    public Optional<AccountState> beginLife(
            Head head,
            Optional<AccountState.Counters> given,
            Consumer<AccountState> beforeRenewal) {
        // Until it is opened, an account has the UIDs of the server that it follows.
        return beginLife(
                head,
                state ->
                        NewLife.of(
                                state,
                                given.orElse(state.counters()),
                                !FollowingMark.follows(state.annotations()),
                                environment.clock().instant()),
                beforeRenewal);
    }

    /** The same with the numbers that the caller decides. */
    public Optional<AccountState> beginLife(
            Head head,
            Function<AccountState, Change.LifeBegun> numbers,
            Consumer<AccountState> beforeRenewal) {
        if (head.isFrozen()) {
            head.requireOpen();
        }
        try {
            CheckpointReader.Read read = checkpoint(head);
            AccountState state = read(head, read).state();
            Change.LifeBegun change = numbers.apply(state);
            if (change.life().renews()) {
                beforeRenewal.accept(state);
            }
            boolean hasBegun =
                    new LifeInstaller(account, environment, head, read.stored())
                            .install(state, change);
            return hasBegun ? Optional.of(state) : Optional.empty();
        } catch (MailException failure) {
            if (failure.error() != MailError.CORRUPTION || head.isStill(head())) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** Whether a deleted account followed another server. A damaged one did not. */
    boolean wasFollowing(Head closed) {
        try {
            return closed.checkpoint()
                    .map(new CheckpointReader(account, environment)::root)
                    .filter(it -> FollowingMark.follows(it.annotations()))
                    .isPresent();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return false;
        }
    }

    /**
     * Stores a state in place of {@code before}. Fails with {@code CANNOT} if the account has
     * changed since; with {@code LIMIT} if a node could not load it.
     *
     * @param state without remembered answers; its sequence number is not below that of {@code
     *     before}
     * @param status of the log from now on
     */
    public Stored replace(Stored before, AccountState state, Head.Status status) {
        environment.largest().require(account, state.messageCount());
        environment.guard().require(account); // the past is dropped
        // Moves and retried calls need one entry. This one changes nothing.
        var entry =
                new Entry(
                        new OpId(environment.newId()),
                        new Request.SetQuota(state.quotaSettings()),
                        environment.clock().instant(),
                        new Actor.Owner(),
                        new Change.QuotaChanged(state.quotaSettings()));
        AccountState next = state.apply(entry, state.seq().next());
        Octets stored =
                EntryCodec.encode(new EntryCodec.Linked(entry, EntryHash.beginning(account), 0));
        var commit = new Commit(new CommitId(environment.newId()), List.of(stored));
        // Listed first: what appears later may be of the caller who replaces this state.
        List<ObjectId> replaced = environment.snapshots().list(account);
        var objects = new ObjectWriter(account, environment);
        var nothingPast = new RetentionPlan(List.of(), List.of(), next.seq(), List.of());
        InstalledCheckpoint written =
                new CheckpointWriter(objects, InstalledCheckpoint.NOTHING)
                        .write(
                                next,
                                Optional.of(commit.hash()),
                                stored.size(),
                                nothingPast,
                                _ -> Superseded.NONE);
        Head head = Head.restarted(commit, written.checkpoint().orElseThrow(), status);
        if (!environment.log().restart(account, before.head(), commit, head)) {
            throw new MailException(
                    MailError.CANNOT,
                    "The account was changed meanwhile, such as by another import");
        }
        evict.run();
        replaced.stream()
                .gather(Gatherers.windowFixed(MailboxLimits.IDS_PER_CALL))
                .forEach(some -> environment.snapshots().delete(account, some));
        return new Stored(head, next);
    }

    /**
     * Deletes the contents that a stored state does not name: expunged ones, and those of
     * interrupted callers. Only for a state that {@link #replace} has returned: then earlier
     * callers can store nothing more, and later ones use higher email ids.
     */
    public void deleteOtherContents(Stored stored) {
        Roaring64Bitmap named = NewContents.of(stored.state());
        stored.state().lives().emailsBelow(stored.state().nextEmail().value()).stream()
                .flatMapToLong(it -> LongStream.range(it.from(), it.to()))
                .filter(it -> !named.contains(it))
                .mapToObj(EmailId::new)
                .gather(Gatherers.windowFixed(RetentionLimits.SWEPT_AT_ONCE))
                .forEach(some -> {
                    environment.metrics().swept(environment.contents().delete(account, some));
                    environment.contents().deleteWithoutMeta(account, some);
                });
    }
}
