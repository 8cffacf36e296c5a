package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxChanges;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.NotifyEvents;
import io.culver.mailbox.domain.Skip;
import io.culver.mailbox.domain.SkipMark;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.AccountNews;
import io.culver.model.Actor;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.UidSet;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds what has changed in one account after a mod-sequence that the caller knows: for sessions,
 * NOTIFY and the search index. It has no state of its own, so its {@link AccountOwner} creates one
 * for each use. Thread-safe.
 */
public final class AccountChanges {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final Timeline timeline;
    private final CoalescedRead<Head> heads;
    private final RecentMessages recent;
    private final Checkpointer checkpointer;

    AccountChanges(
            AccountId account,
            OwnerEnvironment environment,
            DamagedAccounts damaged,
            Timeline timeline,
            CoalescedRead<Head> heads,
            RecentMessages recent,
            Checkpointer checkpointer) {
        this.account = account;
        this.environment = environment;
        this.damaged = damaged;
        this.timeline = timeline;
        this.heads = heads;
        this.recent = recent;
        this.checkpointer = checkpointer;
    }

    /**
     * The changes of a mailbox after {@code since}, up to now; {@code Gone} if it does not exist.
     *
     * @param own mod-sequence of a flag change by the caller's session; the result leaves out that
     *     change
     * @param actor for whom the changes are
     */
    public MailboxDelta ofMailbox(MailboxId mailbox, ModSeq since, ModSeq own, Actor actor) {
        LoadedAccount now = upToDate(since);
        return isLost(now.state(), since)
                ? new MailboxDelta.Gone()
                : changes(now, mailbox, since, own, actor);
    }

    /**
     * Whether a client has this mod-sequence from a time that the store has lost. Then any message
     * may differ from what the client knows.
     *
     * @param current with all changes that were acknowledged
     */
    public boolean isLost(AccountState current, ModSeq since) {
        return environment.gaps().isLost(current, since);
    }

    /**
     * The changes of a mailbox after {@code since}, up to {@code atLeast} or later. Does not read
     * the store if this node has all these changes in memory.
     */
    public MailboxDelta ofMailboxUpTo(
            MailboxId mailbox, ModSeq since, ModSeq own, ModSeq atLeast, Actor actor) {
        LoadedAccount now = damaged.watch(account, timeline::loaded);
        return atLeast.isAfter(now.seq()) || !now.history().reachesBackTo(since)
                ? ofMailbox(mailbox, since, own, actor)
                : changes(now, mailbox, since, own, actor);
    }

    /** As {@link #ofMailboxUpTo}, but absent if the log would have to be read. */
    public Optional<MailboxDelta> ofMailboxInMemory(
            MailboxId mailbox, ModSeq since, ModSeq own, ModSeq atLeast, Actor actor) {
        return timeline.known()
                .filter(it -> !atLeast.isAfter(it.seq()) && it.history().reachesBackTo(since))
                .map(it -> changes(it, mailbox, since, own, actor));
    }

    private MailboxDelta changes(
            LoadedAccount now, MailboxId mailbox, ModSeq since, ModSeq own, Actor actor) {
        return MailboxChanges.since(
                now.state(), now.history(), mailbox, since, own, recent.of(mailbox), actor);
    }

    /**
     * The events of all mailboxes after {@code since}, up to {@code atLeast} or later; up to now if
     * {@code atLeast} is zero.
     *
     * @param actor for whom the events are
     */
    public AccountNews news(ModSeq since, ModSeq atLeast, Actor actor) {
        LoadedAccount now = newsAt(since, atLeast);
        return NotifyEvents.since(now.state(), now.history(), since, recent::of, actor);
    }

    private LoadedAccount newsAt(ModSeq since, ModSeq atLeast) {
        if (since.equals(ModSeq.ZERO)) {
            return damaged.watch(account, () -> timeline.catchUp(heads.read()));
        }
        LoadedAccount now = damaged.watch(account, timeline::loaded);
        boolean suffices =
                atLeast.isAfter(ModSeq.ZERO)
                        && !atLeast.isAfter(now.seq())
                        && now.history().reachesBackTo(since);
        return suffices ? now : upToDate(since);
    }

    /**
     * Those of the UIDs whose messages were expunged after {@code since}. If the log does not reach
     * back that far, the result may contain other UIDs without a message. Can fail with {@code
     * NO_SUCH_MAILBOX}.
     */
    public UidSet vanishedSince(MailboxId mailbox, ModSeq since, UidSet uids) {
        LoadedAccount now = upToDate(since);
        MailboxState state = now.state().requireMailbox(mailbox);
        if (isLost(now.state(), since)) {
            SkipMark mark =
                    environment
                            .gaps()
                            .due(now.state())
                            .map(Skip::mark)
                            .orElseGet(() -> SkipMark.of(now.state()));
            return MailboxChanges.absentBelow(mark.nextUid(now.state(), state), state, uids);
        }
        return MailboxChanges.vanished(state, now.history(), since, uids);
    }

    /**
     * The contents added to the account after {@code since}; all contents if the log does not reach
     * back that far.
     */
    public NewContents contentsSince(ModSeq since) {
        return contents(upToDate(since), since);
    }

    /**
     * As {@link #contentsSince(ModSeq)}, but without swept ones, and all contents if the past is
     * damaged.
     */
    public NewContents contentsToSearch(ModSeq since) {
        return unswept(upToDateIfIntact(since), since);
    }

    /**
     * The contents added to the account after {@code since}. Absent if the log does not have the
     * entry {@code known}, as after a restored backup, or if that entry is damaged or no longer
     * retained.
     */
    public Optional<NewContents> contentsSince(ModSeq since, EntryId known) {
        LoadedAccount now = upToDateIfIntact(since);
        return unlessDamaged(() -> hashOf(known.seq(), now), Optional::empty)
                .filter(known.hash()::equals)
                .map(_ -> unswept(now, since));
    }

    /**
     * The same for a caller who has other proof of the entry {@code known}, whose hash was swept.
     * Absent if it is retained, or if the account has begun a life since.
     */
    public Optional<NewContents> contentsSinceSwept(ModSeq since, ModSeq known) {
        LoadedAccount now = upToDateIfIntact(since);
        return unlessDamaged(() -> isSwept(known, now), () -> false)
                        && !now.state().lives().skip(since)
                        && now.state().lives().deliberate().stream()
                                .noneMatch(it -> it.first().isAfter(since))
                ? Optional.of(unswept(now, since))
                : Optional.empty();
    }

    private boolean isSwept(ModSeq entry, LoadedAccount now) {
        return hashOf(entry, now).isEmpty()
                && !entry.isAfter(checkpointer.installedAt(timeline.head()).retained().swept());
    }

    /** Searches need no history, so they continue if only the past is damaged. */
    private LoadedAccount upToDateIfIntact(ModSeq since) {
        return unlessDamaged(
                () -> upToDate(since),
                () -> damaged.watch(account, () -> timeline.catchUp(heads.read())));
    }

    private static <T> T unlessDamaged(Supplier<T> read, Supplier<T> otherwise) {
        try {
            return read.get();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return otherwise.get();
        }
    }

    /** The log still names swept contents. Under legal hold, an index would find them. */
    private NewContents unswept(LoadedAccount now, ModSeq since) {
        NewContents added = contents(now, since);
        if (added.isReset()
                || now.head().checkpoint().filter(it -> it.seq().isAfter(since)).isEmpty()) {
            return added;
        }
        ModSeq hidden =
                unlessDamaged(
                        () -> checkpointer.installedAt(now.head()).retained().hidden(),
                        () -> since);
        if (hidden.isAfter(since)) {
            added.emails().and(NewContents.of(now.state()));
            added.emails().or(contents(now, hidden).emails());
        }
        return added;
    }

    private static NewContents contents(LoadedAccount now, ModSeq since) {
        return NewContents.since(now.state(), now.head().hash(), now.history(), since);
    }

    /** Reads the store only if the entry is not in memory. */
    private Optional<EntryHash> hashOf(ModSeq entry, LoadedAccount now) {
        if (entry.isAfter(now.seq())) {
            return Optional.empty();
        }
        return now.hashOf(entry)
                .or(() ->
                        damaged.watch(account, () -> timeline.reachingBackTo(entry)).hashOf(entry))
                .or(() -> trimmedHash(entry));
    }

    private Optional<EntryHash> trimmedHash(ModSeq entry) {
        Head head = timeline.head();
        return damaged.watch(
                account, head, () -> new PastReader(account, environment, head).hashOf(entry));
    }

    private LoadedAccount upToDate(ModSeq since) {
        return damaged.watch(
                account,
                () -> {
                    timeline.catchUp(heads.read());
                    return timeline.reachingBackTo(since);
                });
    }
}
