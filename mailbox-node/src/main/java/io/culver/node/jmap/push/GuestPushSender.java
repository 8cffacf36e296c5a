package io.culver.node.jmap.push;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.email.EmailViews;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.MailboxName;
import io.culver.model.NamespaceNames;
import io.culver.model.email.EmailState;
import io.culver.model.email.HashedState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pushes an account's new states to its {@link PushGuests}, at best effort. No user's push service
 * delays another user. RFC 8620 §7.1
 */
public final class GuestPushSender implements LogReceiver {
    private final PushSubscriptions subscriptions;
    private final AclIdentifiers identifiers;
    private final PushThreads<Visit, SharedChange> byGuest;
    private final PushThreads<AccountId, SharedChange> byAccount;

    /** The mailboxes of others that a user has subscribed to, or unsubscribed from. */
    private final PushThreads<AccountId, MailboxName> subscribed;

    private record Visit(AccountId account, AccountId guest) {}

    public GuestPushSender(
            PushSubscriptions subscriptions, PushGuests guests, AclIdentifiers identifiers) {
        this.subscriptions = subscriptions;
        this.identifiers = identifiers;
        byGuest = new PushThreads<>(subscriptions, PushLimits.BETWEEN, this::worker);
        byAccount =
                new PushThreads<>(
                        subscriptions,
                        PushLimits.BETWEEN,
                        account ->
                                changes -> {
                                    guests.of(account)
                                            .forEach(it ->
                                                    byGuest.add(new Visit(account, it), changes));
                                    return false;
                                });
        subscribed =
                new PushThreads<>(
                        subscriptions,
                        PushLimits.BETWEEN,
                        guest ->
                                names -> {
                                    pushMailboxes(guest, names);
                                    return false;
                                });
    }

    @Override
    public LogReceiver.Ended beforeCommit(AccountId account, List<LogReceiver.Decided> entries) {
        LogReceiver.Decided last = entries.getLast();
        Set<SharedChange> changes =
                PushMark.GUESTS.lasts(last.after(), last.entry().time())
                        ? entries.stream().flatMap(SharedChange::of).collect(Collectors.toSet())
                        : Set.of();
        Set<MailboxName> names =
                PushMark.OWN.lasts(last.after(), last.entry().time())
                        ? entries.stream()
                                .flatMap(it -> subscribedBy(it.change()))
                                .collect(Collectors.toSet())
                        : Set.of();
        if (changes.isEmpty() && names.isEmpty()) {
            return PushSender.NOTHING;
        }
        return (_, _) -> {
            byAccount.add(account, changes);
            subscribed.add(account, names);
        };
    }

    private static Stream<MailboxName> subscribedBy(Change change) {
        if (change instanceof Change.Subscribed it) {
            return Stream.of(it.name());
        }
        return change instanceof Change.Unsubscribed it ? Stream.of(it.name()) : Stream.empty();
    }

    private void pushMailboxes(AccountId guest, Set<MailboxName> names) {
        var change = Set.of(new SharedChange(SharedChange.MAILBOX, Optional.empty()));
        for (SharingRecords.Owner owner : identifiers.sharing(guest).owners()) {
            String prefix = prefix(owner);
            if (names.stream().anyMatch(it -> it.value().startsWith(prefix))) {
                byGuest.add(new Visit(owner.account(), guest), change);
            }
        }
    }

    private static String prefix(SharingRecords.Owner owner) {
        NamespaceNames names = NamespaceNames.STANDARD;
        return (owner.isSharedAccount() ? names.shared() : names.otherUsers())
                + MailboxName.SEPARATOR
                + owner.login().value()
                + MailboxName.SEPARATOR;
    }

    private PushThreads.Worker<SharedChange> worker(Visit visit) {
        var owed = new OwedPushes(subscriptions, visit.guest, visit.account);
        return changes -> {
            if (!changes.isEmpty() || owed.isDue()) {
                push(visit, changes, owed);
            }
            return !owed.isEmpty();
        };
    }

    /** Reads the guest's groups and rights each time, also for a retry. */
    private void push(Visit visit, Set<SharedChange> changes, OwedPushes owed) {
        Groups.Sharing sharing = identifiers.sharing(visit.guest);
        var guest = new Actor.Guest(visit.guest, sharing.groups());
        Set<String> types =
                changes.stream()
                        .filter(it -> it.concerns(guest))
                        .map(SharedChange::type)
                        .collect(Collectors.toSet());
        List<StoredPush> all =
                types.isEmpty() && owed.isEmpty() ? List.of() : subscriptions.active(visit.guest);
        owed.add(all, types);
        if (!owed.isDue()) {
            return;
        }
        AccountOwners owners = subscriptions.environment().owners();
        Optional<String> prefix =
                sharing.owners().stream()
                        .filter(it -> it.account().equals(visit.account))
                        .map(GuestPushSender::prefix)
                        .findAny();
        Optional<EmailState> state = EmailViews.stateOf(owners.owner(visit.account), guest);
        if (prefix.isEmpty() || state.isEmpty()) {
            owed.clear();
            return;
        }
        owed.sendDue(
                all,
                type ->
                        state.get()
                                + (type.equals(SharedChange.MAILBOX)
                                        ? suffix(owners.owner(visit.guest), prefix.get())
                                        : ""));
    }

    private static String suffix(AccountOwner guest, String prefix) {
        return HashedState.suffix(
                guest.currentOutline().subscriptions().stream()
                        .map(MailboxName::value)
                        .filter(it -> it.startsWith(prefix)));
    }
}
