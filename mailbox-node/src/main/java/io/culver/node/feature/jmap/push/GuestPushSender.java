package io.culver.node.feature.jmap.push;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.email.EmailViews;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.MailboxName;
import io.culver.model.NamespaceNames;
import io.culver.model.email.EmailState;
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
    private final PushGuests guests;
    private final PushThreads<Visit, SharedChange> byGuest;
    private final PushThreads<AccountId, SharedChange> byAccount;

    private record Visit(AccountId account, AccountId guest, String suffix) {
        Visit(AccountId account, PushGuests.Guest guest) {
            this(account, guest.id(), guest.suffix());
        }
    }

    public GuestPushSender(PushSubscriptions subscriptions, PushGuests guests) {
        this.subscriptions = subscriptions;
        this.guests = guests;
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
        var subscribed = Set.of(new SharedChange(SharedChange.MAILBOX, Optional.empty()));
        guests.onNewSuffix((account, it) -> byGuest.add(new Visit(account, it), subscribed));
    }

    @Override
    public LogReceiver.Ended beforeCommit(AccountId account, List<LogReceiver.Decided> entries) {
        LogReceiver.Decided last = entries.getLast();
        Set<SharedChange> changes =
                PushMark.GUESTS.lasts(last.after(), last.entry().time())
                        ? entries.stream().flatMap(SharedChange::of).collect(Collectors.toSet())
                        : Set.of();
        boolean hasNewSuffix =
                PushMark.OWN.lasts(last.after(), last.entry().time())
                        && entries.stream()
                                .flatMap(it -> subscribedBy(it.change()))
                                .anyMatch(NamespaceNames::contain);
        if (changes.isEmpty() && !hasNewSuffix) {
            return PushSender.NOTHING;
        }
        return (_, _) -> {
            byAccount.add(account, changes);
            if (hasNewSuffix) {
                var _ = guests.beginEntering(account);
            }
        };
    }

    private static Stream<MailboxName> subscribedBy(Change change) {
        if (change instanceof Change.Subscribed it) {
            return Stream.of(it.name());
        }
        return change instanceof Change.Unsubscribed it ? Stream.of(it.name()) : Stream.empty();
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
        Actor.Guest guest =
                guests.actor(
                        visit.account, visit.guest, changes.stream().flatMap(SharedChange::acls));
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

        Optional<EmailState> state = EmailViews.stateOf(owners.owner(visit.account), guest);
        if (state.isEmpty()) {
            owed.clear();
            return;
        }
        owed.sendDue(
                all, type -> state.get() + (type.equals(SharedChange.MAILBOX) ? visit.suffix : ""));
    }
}
