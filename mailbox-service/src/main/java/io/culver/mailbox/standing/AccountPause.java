package io.culver.mailbox.standing;

import io.culver.accounts.standing.Standing;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.domain.Confirmations;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.AclEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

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

    /** Negative rights are never paused. */
    public List<PausedShare> shares() {
        return shares(_ -> true);
    }

    /** Those of {@link #shares()} whose entries are chosen. */
    public List<PausedShare> shares(Predicate<AclEntry> isChosen) {
        if (!isOn()) {
            return List.of();
        }
        Confirmations confirmed = Confirmations.of(state);
        List<PausedShare> paused = new ArrayList<>();
        for (MailboxState mailbox : state.mailboxes()) {
            for (AclEntry entry : mailbox.acl().entries()) {
                if (!entry.isNegative()
                        && isChosen.test(entry)
                        && !confirmed.include(state, mailbox, entry)) {
                    paused.add(new PausedShare(mailbox, entry));
                }
            }
        }
        return List.copyOf(paused);
    }
}
