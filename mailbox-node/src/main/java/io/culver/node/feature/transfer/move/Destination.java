package io.culver.node.feature.transfer.move;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.AccountLives;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.catalogue.Catalogue;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/** The store at which accounts arrive, and the checks that can refuse them. */
public record Destination(
        AccountOwners owners,
        Store store,
        AccountStore accounts,
        Accounts users,
        Catalogue catalogue,
        AccountLives lives,
        ArrivingHolds holds,
        Executor threads,
        Clock clock,
        RandomGenerator random) {
    /**
     * Fails with {@code ALREADY_EXISTS} if the account is here or a name is taken. Changes nothing.
     *
     * @return the last entry of the account as it was deleted here, while it can be undeleted
     */
    Optional<EntryId> check(AccountPart.Beginning beginning) {
        AccountId id = beginning.account();
        beginning.names().forEach(it -> requireFree(it, id));
        Optional<Head> earlier = store.accountLog().head(id);
        Optional<Deletion> deletion = accounts.directory().findDeletion(id);
        boolean isLive =
                deletion.isPresent()
                        ? users.deletion().findLive(deletion.get()).isPresent()
                        : earlier.isPresent() && users.names().search(id).isPresent();
        if (isLive) {
            throw isHere(id);
        }
        requireReplaceable(id, earlier, beginning.terms());
        if (beginning.isUnderHold()) {
            holds.requireWelcome(beginning.terms());
        }
        store.marks().release().requireFormatsOf(beginning.mark());
        return earlier.filter(it ->
                        it.isClosed()
                                && deletion.filter(users.deletion()::isRestorable).isPresent())
                .flatMap(head -> head.hash().map(it -> new EntryId(head.seq(), it)));
    }

    /** Whether the account was erased, and not only given up for an arrival. */
    boolean isErased(Deletion deletion) {
        return !deletion.equals(Deletion.givenUp(deletion.entry()))
                && !users.deletion().isRestorable(deletion);
    }

    /** An arrival deletes all that is stored under its id. */
    private void requireReplaceable(AccountId id, Optional<Head> earlier, AccountPart.Terms terms) {
        boolean isDeleted = earlier.filter(Head::isClosed).isPresent();
        if (isDeleted && !terms.isByOperator() && owners.guard().isPaused()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "This store was restored: until a week after its adoption, only a command on its machines replaces a deleted account");
        }
        if (!terms.isByOperator() || !holds.areUnconfirmed(id)) {
            owners.guard().require(id);
        }
    }

    /** Fails if the account cannot be used here. */
    void check(AccountPart.End end, AccountPart.Terms terms, AccountState state) {
        DirectoryEntry entry = end.entry();
        if (end.holds().isPresent()) {
            holds.requireWelcome(terms);
            var _ = CarriedHolds.decode(end.holds().get());
        }
        entry.names().forEach(it -> requireFree(it, entry.account()));
        accounts.directory().requireRoom(entry.login(), state.quotaSettings());
    }

    private void requireFree(LoginName name, AccountId id) {
        Optional<DirectoryEntry> taken = accounts.directory().find(name);
        if (taken.isPresent()) {
            throw taken.get().account().equals(id)
                    ? isHere(id)
                    : new MailException(
                            MailError.ALREADY_EXISTS, "Another account has the name " + name);
        }
        users.names().requireNoGroup(name);
    }

    private MailException isHere(AccountId id) {
        String advice =
                owners.guard().lacksKey(id)
                        ? ", and lacks its data key. 'culver encryption recover-key' brings back all its mail; only if no backup has the key, run 'culver account delete' and unpack with --replace"
                        : "";
        return new MailException(MailError.ALREADY_EXISTS, "The account is here already" + advice);
    }
}
