package io.culver.mailbox.owner;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.StoredOutline;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.FollowedOutline;
import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.domain.RecentMarks;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.List;
import java.util.Optional;

/**
 * Appends entries of another site unchanged, after it has checked that they follow the log and can
 * be applied. A {@link FollowedOutline} is enough for that, so the account is loaded only for its
 * checkpoints. For one thread.
 */
public final class LogFollower {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final Timeline timeline;
    private final Checkpointer checkpointer;

    /**
     * The end of the log as this has last seen it; absent if the whole account is loaded or needed.
     */
    private Optional<FollowedAccount> outlined = Optional.empty();

    LogFollower(
            AccountId account,
            OwnerEnvironment environment,
            DamagedAccounts damaged,
            Timeline timeline,
            Checkpointer checkpointer) {
        this.account = account;
        this.environment = environment;
        this.damaged = damaged;
        this.timeline = timeline;
        this.checkpointer = checkpointer;
    }

    /** The state as this node knows it, maybe only as a rough outline. */
    public AccountState state() {
        outlined = timeline.knownOutline().map(FollowedAccount::exact).or(this::readOutline);
        return outlined.map(FollowedAccount::base).orElseGet(this::loaded).state();
    }

    /**
     * Returns the state after the entries, maybe only as a rough outline. Their contents must be
     * stored. Fails with {@code INVALID} if they do not follow; with {@code LIMIT} if the history
     * has twice the archives at which a primary stops its clients.
     */
    public AccountState append(List<Octets> entries) {
        List<EntryCodec.Linked> decoded = entries.stream().map(EntryCodec::decode).toList();
        int done = 0;
        outlined = outlineFor(decoded);
        LoadedAccount now = outlined.map(FollowedAccount::base).orElseGet(this::current);
        while (done < entries.size()) {
            // Only a checkpoint adds archives, so an outline saves this read until the next one.
            if (outlined.isEmpty() || now.tailEntries() == 0) {
                requireRoomForArchives(now.head());
            }
            done += commitSome(now, entries.subList(done, entries.size()));
            outlined =
                    outlined.filter(
                            it -> timeline.known().isEmpty() && !checkpointer.isDue(it.base()));
            if (outlined.isEmpty() && checkpointer.isDue(loaded())) {
                checkpointer.checkpoint(1);
            }
            now = outlined.map(FollowedAccount::base).orElseGet(this::loaded);
        }
        return now.state();
    }

    private LoadedAccount loaded() {
        return damaged.watch(account, timeline::loaded);
    }

    private LoadedAccount current() {
        return damaged.watch(account, () -> timeline.catchUp(timeline.head()));
    }

    /**
     * Absent if the whole account is loaded or needed. Reads nothing if the entries follow the
     * known outline.
     */
    private Optional<FollowedAccount> outlineFor(List<EntryCodec.Linked> entries) {
        List<Change> changes = entries.stream().map(it -> it.entry().change()).toList();
        if (changes.stream().anyMatch(Change.LifeBegun.class::isInstance)) {
            return Optional.empty(); // a life begins with a checkpoint
        }
        Optional<EntryHash> before =
                entries.stream().findFirst().map(EntryCodec.Linked::predecessor);
        long added = changes.stream().mapToLong(FollowedOutline::addedBy).sum();
        return outlined.filter(it -> it.outlined().head().hash().equals(before))
                .or(this::readOutline)
                .filter(it -> hasRoom(it, added));
    }

    /**
     * A rough outline counts too many messages, so only the whole account may be rejected as too
     * large.
     */
    private boolean hasRoom(FollowedAccount known, long added) {
        return environment.largest().hasRoomFor(known.base().state().messageCount() + added);
    }

    private Optional<FollowedAccount> readOutline() {
        return damaged.watch(account, timeline::outlineToFollow);
    }

    private void requireRoomForArchives(Head head) {
        if (checkpointer.installedAt(head).retained().shows(2 * environment.bounds().archives())
                && !environment.guard().keeps(account)) {
            throw new MailException(
                    MailError.LIMIT, "It has more changes than its history can hold");
        }
    }

    /** Returns how many it has appended. */
    private int commitSome(LoadedAccount base, List<Octets> entries) {
        Optional<FollowedOutline> outline = outlined.map(FollowedAccount::outline);
        AccountState state = base.state();
        EntryHash hash = base.head().predecessor(account);
        int count = 0;
        long octets = 0;
        for (Octets stored : entries) {
            EntryCodec.Linked linked = EntryCodec.decode(stored);
            boolean isLife = linked.entry().change() instanceof Change.LifeBegun;
            octets += stored.size();
            if (count > 0
                    && (isLife
                            || count == MailboxLimits.COMMIT_ENTRIES
                            || octets > MailboxLimits.COMMIT_OCTETS)) {
                break;
            }
            AccountState after = apply(state, hash, linked);
            outline = outline.map(it -> it.after(linked.entry().change(), after));
            state = outline.map(it -> it.outline().state()).orElse(after);
            hash = EntryHash.of(stored);
            count++;
            if (isLife) {
                beginLife(base.head(), state, stored);
                return count;
            }
        }
        commit(
                base,
                entries.subList(0, count),
                outline.isPresent()
                        ? outline.get()
                        : new FollowedOutline(Outline.of(state), false));
        return count;
    }

    /** Stores the outline with the entries, so that the next ones need not load the account. */
    private void commit(LoadedAccount base, List<Octets> entries, FollowedOutline followed) {
        Outline after = followed.outline();
        EntryHash hash = EntryHash.of(entries.getLast());
        long tail = base.tailOctets() + entries.stream().mapToLong(Octets::size).sum();
        // The other site's marks are not in its log, and its sessions may know all these messages.
        RecentMarks marks = RecentMarks.aboveAll(after.state());
        var row = new StoredOutline(after, Optional.of(hash), tail, marks);
        Optional<Octets> stored =
                followed.isRough() ? row.encodeRough(account) : row.encode(account);
        var commit = new Commit(new CommitId(environment.newId()), entries, hash, stored);
        if (!(new Committer(account, environment).append(base.head(), commit)
                instanceof AppendOutcome.Appended(Head head))) {
            throw notWritten();
        }
        outlined =
                Optional.of(
                        new FollowedAccount(
                                new OutlinedAccount(after, head, tail, marks), followed.isRough()));
        timeline.followed(outlined.get());
    }

    private AccountState apply(AccountState state, EntryHash hash, EntryCodec.Linked linked) {
        if (!linked.predecessor().equals(hash)) {
            throw new MailException(
                    MailError.INVALID, "An entry does not follow the one before it");
        }
        Change change = linked.entry().change();
        environment.largest().require(account, state, change);
        AccountState next;
        try {
            next =
                    state.apply(
                            linked.entry(),
                            change instanceof Change.LifeBegun it
                                    ? it.life().first()
                                    : state.seq().next());
        } catch (RuntimeException _) {
            throw new MailException(
                    MailError.INVALID, "An entry cannot be applied to the state before it");
        }
        if (FollowedOutline.reusesUids(state, change)) {
            throw new MailException(MailError.INVALID, "An entry gives a UID again");
        }
        if (!isInTurn(change, state.nextEmail())) {
            throw new MailException(MailError.INVALID, "An entry reserves email ids out of turn");
        }
        return next;
    }

    /**
     * Email ids must never go back: sweeping relies on that, and a log without any may be given up.
     */
    private static boolean isInTurn(Change change, EmailId next) {
        if (change instanceof Change.EmailIdsReserved it) {
            return it.first().equals(next)
                    && it.count() >= 0
                    && it.count() <= MailboxLimits.RESERVED_EMAIL_IDS;
        }
        return !(change instanceof Change.LifeBegun it) || it.life().skippedEmail().equals(next);
    }

    private void beginLife(Head head, AccountState next, Octets stored) {
        if (!new LifeInstaller(account, environment, head, checkpointer.installedAt(head))
                .install(next, stored)) {
            throw notWritten();
        }
        timeline.catchUp(timeline.head());
    }

    private static MailException notWritten() {
        return new MailException(MailError.UNAVAILABLE, "Its log could not be written");
    }
}
