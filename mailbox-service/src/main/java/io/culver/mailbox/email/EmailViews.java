package io.culver.mailbox.email;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.NamedStates;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.EmailRow;
import io.culver.model.email.EmailState;
import io.culver.model.email.ObjectChanges;
import io.culver.model.sieve.SeenIds;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Finds the {@link EmailView}s of accounts, counts their mailboxes, and compares two views.
 * Thread-safe.
 *
 * <p>An {@link EmailState} names an entry of the account's log, with a hash of that entry, or is a
 * {@link GuestState}. So nothing is stored for it: an earlier state is found in memory, or replayed
 * from the log.
 */
public final class EmailViews {
    /**
     * The state that a client gets within a difference of several pages: the two states of the
     * difference, and the last id that was returned.
     */
    private static final Pattern INTERMEDIATE_STATE =
            Pattern.compile("(?<from>[^.]+)\\.(?<to>[^.]+)\\.(?<lastId>[0-9a-f]{16})");

    /** Mailboxes whose counts are cached: about 10 MB. */
    private static final int CACHED_MAILBOXES = 100_000;

    private final AccountOwners owners;
    private final Turns turns;
    private final Cache<AccountUse, Counted> cachedCounts =
            Caffeine.newBuilder()
                    .maximumWeight(CACHED_MAILBOXES)
                    .weigher((AccountUse _, Counted counted) -> 3 + counted.counts.size())
                    .executor(Runnable::run)
                    .build();

    /** Bounds how much work on whole accounts runs at once. */
    public interface Turns {
        <T> T inTurn(EmailView view, Supplier<T> work);
    }

    /** The counts of all mailboxes that one user may read, in one state. */
    private record Counted(EmailState state, Map<MailboxId, EmailMailbox.Counts> counts) {}

    public EmailViews(AccountOwners owners, Turns turns) {
        this.owners = owners;
        this.turns = turns;
    }

    private NamedStates states(AccountUse use) {
        return owners.owner(use.account()).states();
    }

    /** The present state, with all acknowledged changes. Fails as {@link #at}. */
    public EmailState state(AccountUse use) {
        return use.actor() instanceof Actor.Owner
                ? stateOf(states(use).last())
                : present(use).state();
    }

    private EmailView present(AccountUse use) {
        NamedStates states = states(use);
        return new EmailView(use, states.atLeast(states.last().seq())).requireReadable();
    }

    /**
     * False only if the user has got no new email between these entries. Always true for a guest,
     * for whom an email is also new when it is moved to where they can read it.
     */
    public boolean mayHaveNew(AccountUse use, ModSeq since, ModSeq upTo) {
        return use.actor() instanceof Actor.Guest
                || states(use)
                        .mayHave(
                                since,
                                upTo,
                                change -> !change.contents().isEmpty() && !change.isOfForward());
    }

    /** True only if the state has changed, and by nothing that a client can see. */
    public boolean hasOnlyUnseen(AccountUse use, EmailState since, EmailState upTo) {
        NamedStates states = states(use);
        if (since.equals(upTo) || !states.mayHave(since.seq(), upTo.seq(), EmailViews::isUnseen)) {
            return false;
        }
        Predicate<Change> isSeen = it -> !isUnseen(it);
        if (use.actor() instanceof Actor.Owner) {
            return !states.mayHave(since.seq(), upTo.seq(), isSeen);
        }
        // The numbers of a guest's states leave out changes of rights and names.
        EmailView now = present(use);
        return keptView(now, it -> it.state().equals(since))
                .filter(then -> !states.mayHave(then.account().seq(), now.account().seq(), isSeen))
                .isPresent();
    }

    /** All that a forward without a copy writes. */
    private static boolean isUnseen(Change change) {
        return change.isOfForward()
                || change instanceof Change.EmailIdsReserved
                || (change instanceof Change.MetadataChanged it
                        && it.values().keySet().stream().allMatch(SeenIds::areStoredIn));
    }

    /**
     * False only if no setting or subscription has changed between these entries, or the user is a
     * guest.
     */
    public boolean mayHaveSettings(AccountUse use, ModSeq since, ModSeq upTo) {
        return use.actor() instanceof Actor.Owner
                && states(use).mayHave(since, upTo, EmailViews::isSettingOrSubscription);
    }

    private static boolean isSettingOrSubscription(Change change) {
        return (isSetting(change) && !isUnseen(change))
                || change instanceof Change.Subscribed
                || change instanceof Change.Unsubscribed;
    }

    /** Whether it changes the quota, or an annotation of the whole account. */
    public static boolean isSetting(Change change) {
        return change instanceof Change.QuotaChanged
                || (change instanceof Change.MetadataChanged metadata
                        && metadata.mailbox().isEmpty());
    }

    /** The state of an account's own user. */
    public static EmailState stateOf(EntryId entry) {
        return new EmailState(entry.seq(), entry.hash().value().hashCode());
    }

    /**
     * The present state of a guest, for which an outline is enough. Absent if they may read
     * nothing.
     */
    public static Optional<EmailState> stateOf(AccountOwner owner, Actor.Guest guest) {
        EntryId last = owner.states().last();
        var view =
                new EmailView(
                        new AccountUse(owner.account(), guest),
                        new NamedStates.Named(owner.currentOutline(), last.hash()));
        return view.readable().isEmpty() ? Optional.empty() : Optional.of(view.state());
    }

    /** An email of the account's own user, with all acknowledged changes. */
    public static Optional<EmailRow> find(AccountOwner owner, Actor actor, EmailId email) {
        IdSet ids = IdSet.of(LongStream.of(email.value()));
        NamedStates.Named present = owner.states().atLeast(owner.states().last().seq());
        var view = new EmailView(new AccountUse(owner.account(), actor), present);
        return view.emails(segment -> segment.withEmails(ids)).stream().findAny();
    }

    /**
     * The state with this number if it is in memory and a guest's rights are still the same, or
     * else a later one. Fails with {@code NO_SUCH_ACCOUNT} for a guest who may read nothing.
     */
    public EmailView at(AccountUse use, ModSeq seq) {
        if (use.actor() instanceof Actor.Guest) {
            return ofGuestAt(use, seq);
        }
        NamedStates states = states(use);
        NamedStates.Named now = states.atLeast(seq);
        return new EmailView(
                use, now.state().seq().equals(seq) ? now : states.kept(seq).orElse(now));
    }

    /** Reads the head, as the number does not show whether this node has missed a lost right. */
    private EmailView ofGuestAt(AccountUse use, ModSeq seq) {
        EmailView now = present(use);
        if (now.state().seq().equals(seq)) {
            return now;
        }
        return keptView(now, it -> it.state().seq().equals(seq) && it.rights().equals(now.rights()))
                .orElse(now);
    }

    /** The latest such view in memory, up to the present one. */
    private Optional<EmailView> keptView(EmailView now, Predicate<EmailView> wanted) {
        return states(now.use())
                .latestKept(now.account().seq(), it -> wanted.test(new EmailView(now.use(), it)))
                .map(it -> new EmailView(now.use(), it));
    }

    /** The mailboxes of a view. Counts are optional, as they can need a scan of all emails. */
    public List<EmailMailbox> mailboxes(EmailView view, boolean withCounts) {
        return view.mailboxes(withCounts ? counts(view) : Map.of());
    }

    private Map<MailboxId, EmailMailbox.Counts> counts(EmailView view) {
        Optional<Counted> cached = Optional.ofNullable(cachedCounts.getIfPresent(view.use()));
        if (cached.isPresent() && cached.get().state.equals(view.state())) {
            return cached.get().counts;
        }
        Map<MailboxId, EmailMailbox.Counts> counts =
                turns.inTurn(view, () -> count(view, cached).result());
        cachedCounts.put(view.use(), new Counted(view.state(), counts));
        return counts;
    }

    /**
     * Counts only the threads that have changed since the cached counts, if it can, or else all.
     */
    private MailboxCounts count(EmailView view, Optional<Counted> cached) {
        Optional<EmailView> before = cached.flatMap(counted -> comparableView(counted.state, view));
        if (before.isEmpty()) {
            return new MailboxCounts(view.trash(), Map.of()).add(view.emails(Segment::allRows), 1);
        }
        var difference = new Difference(before.get(), view);
        return new MailboxCounts(view.trash(), cached.orElseThrow().counts)
                .add(difference.earlier(/* withThreads= */ true), -1)
                .add(difference.later(/* withThreads= */ true), 1);
    }

    /**
     * The view of a state that is still in memory. Absent if another mailbox was the trash then, as
     * the counts of threads depend on that.
     */
    private Optional<EmailView> comparableView(EmailState state, EmailView now) {
        if (now.isOfGuest()) {
            return keptView(now, it -> it.state().equals(state));
        }
        return states(now.use())
                .kept(state.seq())
                .map(named -> new EmailView(now.use(), named))
                .filter(then -> then.state().equals(state) && then.trash().equals(now.trash()));
    }

    /** What has changed since a state that a client has. Fails as {@link EmailState#unknown}. */
    public Difference since(String state, EmailView now) {
        return turns.inTurn(now, () -> new Difference(viewOf(state, now), now));
    }

    /** The view that a client's state names: the present one, or an earlier one. */
    private EmailView viewOf(String text, EmailView now) {
        EmailState state = EmailState.parse(text);
        if (state.equals(now.state())) {
            return now;
        }
        boolean isEarlier = now.account().seq().isAfter(state.seq());
        if (isEarlier && now.isOfGuest()) {
            return keptView(now, it -> it.state().equals(state))
                    .or(() -> replayedForGuest(state, now))
                    .filter(then -> !now.account().lives().renewAfter(then.account().seq()))
                    .orElseThrow(EmailState::unknown);
        }
        if (!isEarlier || now.account().lives().renewAfter(state.seq())) {
            throw EmailState.unknown();
        }
        NamedStates states = states(now.use());
        // The hash differs if the client's state is of another history.
        return states.kept(state.seq())
                .or(() -> states.replay(state.seq()))
                .map(named -> new EmailView(now.use(), named))
                .filter(then -> then.state().equals(state))
                .orElseThrow(EmailState::unknown);
    }

    /** Any entry with this state serves, also if the first one is no longer retained. */
    private Optional<EmailView> replayedForGuest(EmailState state, EmailView now) {
        Predicate<AccountState> hasState = it -> GuestState.of(it, now.use().actor()).equals(state);
        return states(now.use())
                .replayUntil(state.seq(), GuestState::mayKeepNumber, hasState)
                .filter(it -> now.account().seq().isAfter(it.state().seq()))
                .map(it -> new EmailView(now.use(), it));
    }

    /**
     * Up to {@code most} changes, by descending id. The following calls continue the same
     * difference. Fails as {@link #since}.
     */
    public ObjectChanges changes(EmailView now, ObjectChanges.Type type, String since, int most) {
        return turns.inTurn(now, () -> page(now, type, since, most));
    }

    private ObjectChanges page(EmailView now, ObjectChanges.Type type, String since, int most) {
        Matcher intermediate = INTERMEDIATE_STATE.matcher(since);
        boolean continues = intermediate.matches();
        EmailView to = continues ? viewOf(intermediate.group("to"), now) : now;
        EmailView from = viewOf(continues ? intermediate.group("from") : since, now);
        var difference = new Difference(from, to);

        NavigableMap<Long, Difference.Kind> remaining = difference.of(type).descendingMap();
        if (continues) {
            long lastId = HexFormat.fromHexDigitsToLong(intermediate.group("lastId"));
            remaining = remaining.tailMap(lastId, false);
        }
        List<Long> ids = remaining.keySet().stream().limit(most).toList();
        boolean isLastPage = ids.size() == remaining.size();
        return new ObjectChanges(
                isLastPage ? to.state().toString() : intermediateState(from, to, ids.getLast()),
                ofKind(Difference.Kind.CREATED, ids, remaining),
                ofKind(Difference.Kind.UPDATED, ids, remaining),
                ofKind(Difference.Kind.DESTROYED, ids, remaining),
                type == ObjectChanges.Type.MAILBOX && difference.isOnlyCounts());
    }

    private static String intermediateState(EmailView from, EmailView to, long lastId) {
        return from.state() + "." + to.state() + "." + HexFormat.of().toHexDigits(lastId);
    }

    private static List<Long> ofKind(
            Difference.Kind kind, List<Long> ids, Map<Long, Difference.Kind> kinds) {
        return ids.stream().filter(id -> kinds.get(id) == kind).toList();
    }
}
