package io.culver.mailbox.sharing;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.limits.SharingLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.ListedMailbox;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Lists what accounts of this node share with a user, so that LIST need not call each of them. */
public final class SharedListing {
    private final AccountOwners owners;
    private final Guests guests;
    private final Predicate<AccountId> belongsElsewhere;
    private final Executor threads;

    /**
     * @param belongsElsewhere whether another node has an account
     * @param threads run reads that block
     */
    public SharedListing(
            AccountOwners owners,
            Guests guests,
            Predicate<AccountId> belongsElsewhere,
            Executor threads) {
        this.guests = guests;
        this.owners = owners;
        this.belongsElsewhere = belongsElsewhere;
        this.threads = threads;
    }

    /**
     * An account that shares mailboxes.
     *
     * @param mailboxes empty if the account itself must be called
     */
    public record Listed(SharingRecords.Owner owner, Optional<List<ListedMailbox>> mailboxes) {}

    /** Includes every change of rights that was acknowledged before the call. */
    public List<Listed> list(AccountId user, Groups.Sharing sharing) {
        Actor actor = new Actor.Guest(user, sharing.groups());
        List<Listed> all = new ArrayList<>();
        int count = 0;
        for (Listed it : Parallel.map(threads, sharing.owners(), owner -> list(owner, actor))) {
            count += it.mailboxes().map(List::size).orElse(0);
            boolean fits = count <= SharingLimits.SHARED_LISTED;
            all.add(fits ? it : new Listed(it.owner(), Optional.empty()));
        }
        return all;
    }

    private Listed list(SharingRecords.Owner owner, Actor actor) {
        if (belongsElsewhere.test(owner.account())) {
            return new Listed(owner, Optional.empty());
        }
        try {
            var state = owners.owner(owner.account()).current();
            Actor named = guests.in(owner.account(), state, actor);
            return new Listed(owner, Optional.of(new Permissions(state, named).list()));
        } catch (MailException _) { // the call for the account returns the reason
            return new Listed(owner, Optional.empty());
        }
    }
}
