package io.culver.mailbox.domain;

import io.culver.model.AccountNews;
import io.culver.model.AccountNews.Annotated;
import io.culver.model.AccountNews.Event;
import io.culver.model.AccountNews.Kind;
import io.culver.model.AccountNews.Name;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Right;
import io.culver.model.Uid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Derives the events that NOTIFY reports from the recent changes of an account. RFC 5465 */
public final class NotifyEvents {
    private final AccountState state;
    private final Actor actor;
    private final Permissions permissions;
    private final List<Event> events = new ArrayList<>();
    private final List<Annotated> annotated = new ArrayList<>();

    private NotifyEvents(AccountState state, Actor actor) {
        this.state = state;
        this.actor = actor;
        this.permissions = new Permissions(state, actor);
    }

    /**
     * Returns the events after {@code since}. If {@code since} is zero, or the history lacks some
     * of them, returns the present state of all names instead.
     *
     * <p>Other users receive those of mailboxes that they can list and read.
     *
     * @param recentFrom first \Recent UID of a mailbox, for its counters
     * @param actor for whom the events are
     */
    public static AccountNews since(
            AccountState state,
            RecentChanges history,
            ModSeq since,
            Function<MailboxId, Uid> recentFrom,
            Actor actor) {
        NotifyEvents found = new NotifyEvents(state, actor);
        boolean isComplete =
                since.isAfter(ModSeq.ZERO)
                        && history.reachesBackTo(since)
                        && history.changesAfter(since).stream().allMatch(NotifyEvents::isComplete);
        if (!isComplete) {
            List<Name> all =
                    found.permissions.list().stream()
                            .filter(it -> found.isVisible(it.name()))
                            .map(it -> found.now(it, recentFrom))
                            .toList();
            return new AccountNews(state.seq(), true, List.of(), List.of(), all);
        }
        history.changesAfter(since).stream()
                .filter(it -> !it.change().isOfForward())
                .forEach(found::collect);
        List<Name> names =
                found.names().stream()
                        .filter(found::isVisible)
                        .map(it -> found.now(found.permissions.listed(it), recentFrom))
                        .toList();
        return new AccountNews(state.seq(), false, found.events, found.annotated, names);
    }

    /** Entries without the name of a deleted mailbox cannot be reported. */
    private static boolean isComplete(RecentChanges.Committed committed) {
        return !(committed.change() instanceof Change.MailboxDeleted it && it.name().isEmpty());
    }

    /** Other users do not learn of names without a mailbox, as they may not have seen it. */
    private boolean isVisible(MailboxName name) {
        return actor instanceof Actor.Owner
                || state.mailbox(name)
                        .map(permissions::rightsOn)
                        .filter(it -> it.contains(Right.LOOKUP) && it.contains(Right.READ))
                        .isPresent();
    }

    private Name now(ListedMailbox listed, Function<MailboxId, Uid> recentFrom) {
        return new Name(
                listed,
                state.namesBelow(listed.name()).stream().anyMatch(this::isVisible),
                state.mailbox(listed.name())
                        .map(it -> it.as(actor).status(recentFrom.apply(it.id()))));
    }

    private Set<MailboxName> names() {
        Set<MailboxName> names = new TreeSet<>();
        for (Event event : events) {
            names.add(event.mailbox());
            event.mailbox().parent().ifPresent(names::add);
            event.before().ifPresent(names::add);
        }
        annotated.forEach(it -> it.mailbox().ifPresent(names::add));
        return names;
    }

    private void collect(RecentChanges.Committed committed) {
        switch (committed.change()) {
            case Change.MailboxesCreated it -> created(committed, it.created());
            case Change.MailboxDeleted it ->
                    it.name().ifPresent(name -> add(committed, Kind.NAME, name));
            case Change.MailboxesRenamed it -> {
                created(committed, it.created());
                add(
                        new Event(
                                committed.seq(),
                                committed.op(),
                                Kind.NAME,
                                it.to(),
                                Optional.of(it.from())));
                add(committed, Kind.FLAGS, it.to());
            }
            case Change.InboxEmptied it -> {
                created(committed, it.created());
                add(committed, Kind.MESSAGES, it.inbox());
                add(committed, Kind.MESSAGES, it.created().getLast().id());
            }
            case Change.Subscribed it -> add(committed, Kind.SUBSCRIPTION, it.name());
            case Change.Unsubscribed it -> add(committed, Kind.SUBSCRIPTION, it.name());
            case Change.MessagesAppended it -> add(committed, Kind.MESSAGES, it.mailbox());
            case Change.MessageReplaced it -> {
                add(committed, Kind.MESSAGES, it.mailbox());
                add(committed, Kind.MESSAGES, it.replacement().mailbox());
            }
            case Change.FlagsChanged it ->
                    state.mailbox(it.mailbox())
                            .filter(box -> isVisible(committed, box))
                            .ifPresent(box -> add(committed, Kind.FLAGS, box.name()));
            case Change.MessagesExpunged it -> add(committed, Kind.MESSAGES, it.mailbox());
            case Change.MessagesCopied it -> add(committed, Kind.MESSAGES, it.target());
            case Change.MessagesMoved it -> {
                add(committed, Kind.MESSAGES, it.source());
                add(committed, Kind.MESSAGES, it.target());
            }
            case Change.MetadataChanged it -> {
                it.mailbox()
                        .ifPresentOrElse(
                                id -> annotated(committed, id, it.names()),
                                () -> annotated(committed, Optional.empty(), it.names()));
                it.use()
                        .flatMap(Change.NewUse::former)
                        .ifPresent(
                                id -> annotated(committed, id, Set.of(AnnotationName.SPECIAL_USE)));
            }
            case Change.UidValidityRenewed it ->
                    it.mailboxes().forEach(id -> add(committed, Kind.FLAGS, id));
            case Change.LifeBegun it ->
                    it.mailboxes().forEach(id -> add(committed, Kind.FLAGS, id));
            case Change.EmailIdsReserved _, Change.QuotaChanged _, Change.AclChanged _ -> {}
        }
    }

    private boolean isVisible(RecentChanges.Committed committed, MailboxState mailbox) {
        return !MailboxChanges.visibleTo(actor, mailbox, List.of(committed)).isEmpty();
    }

    private void created(RecentChanges.Committed committed, List<NewMailbox> created) {
        for (NewMailbox it : created) {
            add(committed, Kind.NAME, it.name());
            add(committed, Kind.FLAGS, it.name()); // UIDVALIDITY is new
        }
    }

    private void annotated(
            RecentChanges.Committed committed, MailboxId mailbox, Set<AnnotationName> names) {
        state.mailbox(mailbox).ifPresent(it -> annotated(committed, Optional.of(it.name()), names));
    }

    private void annotated(
            RecentChanges.Committed committed,
            Optional<MailboxName> mailbox,
            Set<AnnotationName> names) {
        List<AnnotationName> visible =
                names.stream()
                        .filter(it -> !it.equals(SkipMark.NAME) && !it.equals(Confirmations.NAME))
                        .filter(it -> actor instanceof Actor.Owner || it.isShared())
                        .toList();
        if (mailbox.map(this::isVisible).orElse(actor instanceof Actor.Owner)
                && !visible.isEmpty()) {
            annotated.add(new Annotated(committed.seq(), committed.op(), mailbox, visible));
        }
    }

    /** Deleted mailboxes are left out: their deletion is an event of its own. */
    private void add(RecentChanges.Committed committed, Kind kind, MailboxId mailbox) {
        state.mailbox(mailbox).ifPresent(it -> add(committed, kind, it.name()));
    }

    private void add(RecentChanges.Committed committed, Kind kind, MailboxName name) {
        add(new Event(committed.seq(), committed.op(), kind, name, Optional.empty()));
    }

    /** Subscriptions are the owner's. */
    private void add(Event event) {
        if (actor instanceof Actor.Owner
                || (event.kind() != Kind.SUBSCRIPTION && isVisible(event.mailbox()))) {
            events.add(event);
        }
    }
}
