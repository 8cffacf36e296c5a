package io.culver.mailbox.email;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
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
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Finds the states of accounts, counts their mailboxes, and compares them. Thread-safe. */
public final class EmailViews {
    /** The two states of a difference, and the last id that was returned. */
    private static final Pattern BEGUN = Pattern.compile("([^.]+)\\.([^.]+)\\.([0-9a-f]{16})");

    /** Mailboxes whose counts are cached: about 10 MB. */
    private static final int COUNTED = 100_000;

    private final AccountOwners owners;
    private final Turns turns;
    private final Cache<AccountUse, Counted> counted =
            Caffeine.newBuilder()
                    .maximumWeight(COUNTED)
                    .weigher((AccountUse _, Counted it) -> 3 + it.counts.size())
                    .executor(Runnable::run)
                    .build();

    /** Bounds how much work on whole accounts runs at once. */
    public interface Turns {
        <T> T inTurn(EmailView view, Supplier<T> work);
    }

    private record Counted(EmailState state, Map<MailboxId, EmailMailbox.Counts> counts) {}

    public EmailViews(AccountOwners owners, Turns turns) {
        this.owners = owners;
        this.turns = turns;
    }

    private NamedStates states(AccountUse use) {
        return owners.owner(use.account()).states();
    }

    /** With all acknowledged changes. Fails as {@link #at}. */
    public EmailState state(AccountUse use) {
        EntryId last = states(use).last();
        return use.actor() instanceof Actor.Owner
                ? EmailView.stateOf(last, "")
                : at(use, last.seq()).state();
    }

    /** For a guest, emails are also new when they are moved to where the guest can read them. */
    public boolean mayHaveNew(AccountUse use, ModSeq since, ModSeq upTo) {
        return use.actor() instanceof Actor.Guest
                || states(use).mayHave(since, upTo, it -> !it.contents().isEmpty());
    }

    public boolean mayHaveSettings(AccountUse use, ModSeq since, ModSeq upTo) {
        return use.actor() instanceof Actor.Owner
                && states(use)
                        .mayHave(
                                since,
                                upTo,
                                it ->
                                        isSetting(it)
                                                || it instanceof Change.Subscribed
                                                || it instanceof Change.Unsubscribed);
    }

    public static boolean isSetting(Change change) {
        return change instanceof Change.QuotaChanged
                || (change instanceof Change.MetadataChanged it && it.mailbox().isEmpty());
    }

    /** The state of an account's own user. */
    public static EmailState stateOf(EntryId entry) {
        return EmailView.stateOf(entry, "");
    }

    /** That of a guest, for which an outline is enough. Absent if they may read nothing. */
    public static Optional<EmailState> stateOf(AccountOwner owner, Actor.Guest guest) {
        EntryId last = owner.states().last();
        var view =
                new EmailView(
                        new AccountUse(owner.account(), guest),
                        new NamedStates.Named(owner.currentOutline(), last.hash()));
        return view.readable().isEmpty()
                ? Optional.empty()
                : Optional.of(EmailView.stateOf(last, view.rights()));
    }

    /** An email of the account's own user, with all acknowledged changes. */
    public static Optional<EmailRow> find(AccountOwner owner, EmailId email) {
        IdSet ids = IdSet.of(LongStream.of(email.value()));
        return new EmailView(
                        AccountUse.own(owner.account()),
                        owner.states().atLeast(owner.states().last().seq()))
                .emails(it -> it.withEmails(ids)).stream().findAny();
    }

    /**
     * The state after this entry if it is in memory and a guest's rights are still the same, or
     * else a later one. Fails with {@code NO_SUCH_ACCOUNT} for a guest who may read nothing.
     */
    public EmailView at(AccountUse use, ModSeq seq) {
        NamedStates states = states(use);
        EmailView now = new EmailView(use, states.atLeast(seq)).requireReadable();
        return now.account().seq().equals(seq)
                ? now
                : states.kept(seq)
                        .map(it -> new EmailView(use, it))
                        .filter(it -> it.rights().equals(now.rights()))
                        .orElse(now);
    }

    public List<EmailMailbox> mailboxes(EmailView view, boolean withCounts) {
        return view.mailboxes(withCounts ? counts(view) : Map.of());
    }

    private Map<MailboxId, EmailMailbox.Counts> counts(EmailView view) {
        Optional<Counted> known = Optional.ofNullable(counted.getIfPresent(view.use()));
        if (known.isPresent() && known.get().state.equals(view.state())) {
            return known.get().counts;
        }
        Map<MailboxId, EmailMailbox.Counts> counts =
                turns.inTurn(
                        view,
                        () ->
                                known.flatMap(it -> updated(it, view))
                                        .orElseGet(() ->
                                                new MailboxCounts(view.trash(), Map.of())
                                                        .add(view.emails(Segment::allRows), 1))
                                        .result());
        counted.put(view.use(), new Counted(view.state(), counts));
        return counts;
    }

    private Optional<MailboxCounts> updated(Counted known, EmailView view) {
        return states(view.use())
                .kept(known.state.seq())
                .map(it -> new EmailView(view.use(), it))
                .filter(it -> it.state().equals(known.state) && it.trash().equals(view.trash()))
                .map(it -> new Difference(it, view))
                .map(it ->
                        new MailboxCounts(view.trash(), known.counts)
                                .add(it.earlier(true), -1)
                                .add(it.later(true), 1));
    }

    /** Fails as {@link EmailState#unknown}. */
    public Difference since(String state, EmailView now) {
        return turns.inTurn(now, () -> new Difference(earlier(state, now), now));
    }

    private EmailView earlier(String text, EmailView now) {
        EmailState state = EmailState.parse(text);
        if (state.equals(now.state())) {
            return now;
        }
        if (!now.account().seq().isAfter(state.seq())
                || now.account().lives().renewAfter(state.seq())) {
            throw EmailState.unknown();
        }
        NamedStates states = states(now.use());
        return states.kept(state.seq())
                .or(() -> states.replay(state.seq()))
                .map(it -> new EmailView(now.use(), it))
                .filter(it -> it.state().equals(state))
                .orElseThrow(EmailState::unknown);
    }

    /**
     * Up to {@code most} changes, by descending id. The following calls continue the same
     * difference. Fails as {@link #since}.
     */
    public ObjectChanges changes(EmailView now, ObjectChanges.Type type, String since, int most) {
        return turns.inTurn(now, () -> page(now, type, since, most));
    }

    private ObjectChanges page(EmailView now, ObjectChanges.Type type, String since, int most) {
        Matcher begun = BEGUN.matcher(since);
        boolean isBegun = begun.matches();
        EmailView to = isBegun ? earlier(begun.group(2), now) : now;
        EmailView from = earlier(isBegun ? begun.group(1) : since, now);
        var difference = new Difference(from, to);
        NavigableMap<Long, Difference.Kind> all = difference.of(type).descendingMap();
        Map<Long, Difference.Kind> left =
                isBegun ? all.tailMap(HexFormat.fromHexDigitsToLong(begun.group(3)), false) : all;
        List<Long> page = left.keySet().stream().limit(most).toList();
        Function<Difference.Kind, List<Long>> only =
                kind -> page.stream().filter(it -> all.get(it) == kind).toList();
        return new ObjectChanges(
                page.size() == left.size()
                        ? to.state().toString()
                        : from.state()
                                + "."
                                + to.state()
                                + "."
                                + HexFormat.of().toHexDigits(page.getLast()),
                only.apply(Difference.Kind.CREATED),
                only.apply(Difference.Kind.UPDATED),
                only.apply(Difference.Kind.DESTROYED),
                type == ObjectChanges.Type.MAILBOX && difference.isOnlyCounts());
    }
}
