package io.culver.mailbox.standing;

import io.culver.accounts.standing.Standing;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.domain.Confirmations;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.AclEntry;
import io.culver.model.Actor;
import io.culver.model.ConfirmedShares;
import io.culver.model.MailboxId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is paused in an account. While its user is gone, that is all which no administrator has
 * confirmed or set since, unless the account belongs to no user.
 *
 * @param state an outline suffices
 */
public record AccountPause(Standing standing, AccountState state) {
    public static AccountPause of(Standing standing, AccountState state) {
        return new AccountPause(standing, state);
    }

    public boolean isOn() {
        return standing.hasEnded() && !state.isSharedAccount();
    }

    /** Whether this must have no effect. */
    public boolean holds(Confirmable thing) {
        return isOn() && !Confirmations.of(state).all().contains(thing);
    }

    /** The guest with only those rights that are not paused. */
    public Actor.Guest limit(Actor.Guest guest) {
        if (!isOn()) {
            return guest;
        }
        Confirmations confirmed = Confirmations.of(state);
        Map<MailboxId, Set<AclEntry>> entries = new HashMap<>();
        for (MailboxState mailbox : state.mailboxes()) {
            Set<AclEntry> own =
                    mailbox.acl().entries().stream()
                            .filter(it ->
                                    it.identifier().includes(guest)
                                            && confirmed.include(state, mailbox, it))
                            .collect(Collectors.toUnmodifiableSet());
            if (!own.isEmpty()) {
                entries.put(mailbox.id(), own);
            }
        }
        var shares = new ConfirmedShares(entries, state.counters().nextMailbox());
        return new Actor.Guest(guest.account(), guest.groups(), guest.names(), Optional.of(shares));
    }

    /** Negative rights are never paused. */
    public List<PausedShare> shares() {
        if (!isOn()) {
            return List.of();
        }
        Confirmations confirmed = Confirmations.of(state);
        List<PausedShare> paused = new ArrayList<>();
        for (MailboxState mailbox : state.mailboxes()) {
            for (AclEntry entry : mailbox.acl().entries()) {
                if (!entry.isNegative() && !confirmed.include(state, mailbox, entry)) {

                    paused.add(new PausedShare(mailbox, entry));
                }
            }
        }
        return List.copyOf(paused);
    }
}
