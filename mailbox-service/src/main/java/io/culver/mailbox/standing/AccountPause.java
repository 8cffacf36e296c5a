package io.culver.mailbox.standing;

import io.culver.accounts.standing.Standing;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.domain.Confirmations;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.ConfirmedShares;
import io.culver.model.MailboxId;
import java.util.ArrayList;
import java.util.Collection;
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

    private Confirmations confirmations(AccountState in) {
        return Confirmations.of(in, standing == Standing.DISABLED);
    }

    /** Adds a confirmation to a commit, if the pause is on. Fails with {@code LIMIT}. */
    public void confirm(OpenCommit commit, Collection<Confirmable> things) {
        Confirmations before = confirmations(commit.state());
        if (isOn() && !before.all().containsAll(things)) {
            commit.add(before.plus(things).request());
        }
    }

    /** The same for the rights that a request has just given, as they are in the commit. */
    public void confirm(OpenCommit commit, Request.SetAcl given) {
        MailboxState mailbox = commit.state().requireMailbox(given.mailbox());
        AclIdentifier whom = mailbox.acl().identifierFor(given.identifier(), false);
        var entry = new AclEntry(whom, false, mailbox.acl().rightsIn(whom, false));
        if (!given.isNegative() && !entry.rights().isEmpty()) {
            confirm(commit, List.of(Confirmable.of(mailbox.id(), entry)));
        }
    }

    /** Whether this must have no effect. */
    public boolean holds(Confirmable thing) {
        return isOn() && !confirmations(state).all().contains(thing);
    }

    /** The guest with only those rights that are not paused. */
    public Actor.Guest limit(Actor.Guest guest) {
        if (!isOn()) {
            return guest;
        }
        Confirmations confirmed = confirmations(state);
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
        Confirmations confirmed = confirmations(state);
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
