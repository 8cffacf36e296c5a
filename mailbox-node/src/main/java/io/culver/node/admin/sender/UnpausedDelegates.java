package io.culver.node.admin.sender;

import io.culver.accounts.directory.Recipient;
import io.culver.accounts.standing.Standing;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.standing.AccountPause;
import io.culver.mailbox.standing.Pauses;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.List;

/**
 * Pauses the rights to send as an account as its shares are: an intruder or a leaver may have given
 * them.
 */
public record UnpausedDelegates(
        Delegates delegates, Standings standings, Pauses pauses, AccountOwners owners) {
    /** Those who may send as this account now. Reads its log only while its user is gone. */
    public List<DirectoryEntry> of(Recipient owner) {
        List<DirectoryEntry> all = delegates.users(owner.account());
        if (all.isEmpty()) {
            return all;
        }
        Standing standing =
                standings
                        .directory()
                        .findQuickly(owner.user())
                        .map(standings::of)
                        .orElse(Standing.DELETED);
        if (!standing.hasEnded()) {
            return all;
        }
        AccountPause pause =
                AccountPause.of(standing, owners.owner(owner.account()).currentOutline());
        return all.stream().filter(it -> !pause.holds(rightOf(it.account()))).toList();
    }

    /** Those whose right is paused. */
    public List<DirectoryEntry> others(AccountId owner, AccountPause pause) {
        return delegates.users(owner).stream()
                .filter(it -> pause.holds(rightOf(it.account())))
                .toList();
    }

    /** Lets a right work that an administrator gives while the account's user is gone. */
    public void confirm(DirectoryEntry owner, AccountId user) {
        pauses.confirm(owner, List.of(rightOf(user)));
    }

    public static Confirmable rightOf(AccountId user) {
        return Confirmable.of("sender", Octets.ofUtf8(user.toString()));
    }
}
