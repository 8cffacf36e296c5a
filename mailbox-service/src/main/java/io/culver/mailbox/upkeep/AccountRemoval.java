package io.culver.mailbox.upkeep;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.Deletion;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.RemovalProgress;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.runtime.schedule.Step;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes all data of accounts that were deleted longer ago than the retention. The record of the
 * deletion is removed last, so that an interrupted removal is repeated.
 */
public final class AccountRemoval {
    private static final Logger log = LoggerFactory.getLogger(AccountRemoval.class);

    private final RetentionSettings retentions;
    private final UidlPages uidls;
    private final ExpiryRows expiries;
    private final SharedPositionRows positions;
    private final AccountDeletion accounts;
    private final AccountOwners owners;
    private final IndexCopies copies;

    public AccountRemoval(
            RetentionSettings retentions,
            UidlPages uidls,
            ExpiryRows expiries,
            SharedPositionRows positions,
            AccountDeletion accounts,
            AccountOwners owners,
            IndexCopies copies) {
        this.retentions = retentions;
        this.uidls = uidls;
        this.expiries = expiries;
        this.positions = positions;
        this.accounts = accounts;
        this.owners = owners;
        this.copies = copies;
    }

    /** Whether the retention of the account has ended. */
    public boolean isDue(Deletion deletion) {
        return !owners.guard().isPaused()
                && owners.retention()
                        .isBeyond(deletion.entry().account(), accounts.retainedFrom(deletion));
    }

    /**
     * Deletes everything, unless a search node may still be writing a copy of the index. Then the
     * next round tries again. Under legal hold, it only hides the account.
     *
     * @param pause called between steps; may end the removal by throwing
     */
    public void remove(Deletion deletion, Runnable pause) {
        AccountId account = deletion.entry().account();
        if (!deletion.isErased() || !owners.guard().keeps(account)) {
            BiConsumer<Deletion, AccountDeletion.Progress> work =
                    (found, claim) -> removeClaimed(found, claim, pause);
            accounts.remove(
                    account,
                    new AccountDeletion.Removal(it -> it.time().equals(deletion.time()), work));
        }
    }

    /** Has rounds continue the removals that were interrupted. */
    public void finishInterrupted() {
        BiConsumer<Deletion, AccountDeletion.Progress> work =
                (found, claim) -> removeClaimed(found, claim, Step::requeue);
        accounts.finishRemovalsBy(new AccountDeletion.Removal(this::isDue, work));
    }

    /** As {@link #remove}, within an {@link AccountDeletion.Removal}. */
    public void removeClaimed(Deletion deletion, AccountDeletion.Progress claim, Runnable pause) {
        AccountId account = deletion.entry().account();
        boolean isKept = owners.guard().keeps(account);
        if (isKept && deletion.isErased()) {
            return;
        }
        if (accounts.isOpen(account)) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .log(
                            "Deleted account is kept, as its log is open; 'culver site erase' removes it");
            return;
        }
        owners.guard().giveUpLostKey(account);
        // An account under hold is hidden also if its copy must wait for a key.
        if (isKept
                ? Cause.MISSING_KEY.otherwise(() -> keepsCopy(account), false)
                : keepsCopy(account)) {
            return;
        }
        if (isKept) {
            deletePositions(account);
            accounts.hide(deletion.entry());
        } else {
            owners.retention().remove(account, new StoredProgress(claim, pause));
            uidls.deleteAll(account);
            retentions.delete(account);
            expiries.delete(account);
            deletePositions(account);
            accounts.forget(deletion.entry());
            log.atInfo().addKeyValue("account", account).log("Data of a deleted account removed");
        }
    }

    /** Deletes the copy of the index, and returns whether a part of it must stay for now. */
    private boolean keepsCopy(AccountId account) {
        copies.drop(account, Optional.empty());
        return copies.find(account).version().isPresent();
    }

    private void deletePositions(AccountId account) {
        positions.find(account).ifPresent(it -> positions.delete(account, it));
    }

    /** Keeps the position in the account's intent. */
    private static final class StoredProgress implements RemovalProgress {
        private final AccountDeletion.Progress claim;
        private final Runnable pause;
        private int batches;

        StoredProgress(AccountDeletion.Progress claim, Runnable pause) {
            this.claim = claim;
            this.pause = pause;
        }

        @Override
        public long removedFrom() {
            long stored = claim.removedFrom();
            return stored == 0 ? Long.MAX_VALUE : stored;
        }

        @Override
        public void reached(long email) {
            if (++batches % RetentionLimits.BATCHES_PER_POSITION == 0) {
                claim.noteRemovedFrom(email);
            }
        }

        @Override
        public void pause() {
            pause.run();
            claim.renewIfDue();
        }
    }
}
