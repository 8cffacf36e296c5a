package io.culver.node.feature.transfer.move;

import io.culver.accounts.intent.Claim;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Intent;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.node.frame.record.AccountRecords;
import io.culver.node.frame.record.DeclaredRows;
import io.culver.storage.catalogue.Erasure;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/** Completes an arrival, or deletes what is stored under its id. The caller has the claim. */
public record ArrivalEnds(Destination here) {
    /** The email ids of one of {@link Intent#emailBlocks}. A stored format. */
    static final int BLOCK = 1_024;

    /** Takes back an interrupted arrival, unless the account has got its names. */
    public void finish(Claim claim) {
        AccountId id = claim.intent().account();
        Optional<DirectoryEntry> named = here.users().names().find(claim.intent());
        if (named.isPresent()) {
            complete(named.get());
        } else if (here.accounts()
                        .directory()
                        .findDeletion(id)
                        .map(Deletion::isGivenUp)
                        .orElse(true)
                && !isRenamed(id)) {
            removeAll(claim);
        } else {
            ReplacedAccount.delete(here.accounts().registry(), id);
        }
    }

    /** The steps after the account has got its names. Can be repeated. */
    void complete(DirectoryEntry entry) {
        here.accounts().directory().forgetDeletion(entry.account());
        ReplacedAccount.delete(here.accounts().registry(), entry.account());
        here.holds().confirm(entry.account());
        // Last, as it needs the account's key. Without that, a deletion drops the step.
        here.users()
                .nameCopies()
                .write(
                        entry,
                        AclIdentifiers.shares(here.owners().owner(entry.account()).current()));
    }

    /**
     * A backup can have the intent of an account that has arrived and was renamed. Only a log with
     * mailboxes can be such an account's.
     */
    private boolean isRenamed(AccountId id) {
        return mayHaveMailboxes(id) && here.users().names().search(id).isPresent();
    }

    private boolean mayHaveMailboxes(AccountId id) {
        try {
            return here.store().accountLog().head(id).isPresent()
                    && here.owners().wholeState(id).readAny().state().mailboxCount() > 0;
        } catch (MailException failure) {
            if (failure.isTemporary() && !failure.has(Cause.MISSING_KEY)) {
                throw failure;
            }
            return true;
        }
    }

    /** Can be repeated. Fails as {@link DeletionGuard#require}. */
    void removeAll(Claim claim) {
        AccountId id = claim.intent().account();
        here.holds().withdrawUnconfirmed(id);
        here.owners().guard().require(id);
        // First, so that nobody undeletes half an account. If none arrives, sweeping finds its
        // groups and rights by this record.
        AccountDirectory directory = here.accounts().directory();
        Optional<Deletion> deletion = directory.findDeletion(id);
        deletion.map(this::givenUp).ifPresent(directory::putDeletion);
        if (here.store().accountLog().head(id).isPresent()) {
            here.owners().statuses().close(id);
        }
        here.owners().guard().giveUpLostKey(id);
        if (!claim.intent().emailBlocks().isEmpty()) {
            removeWritten(claim);
        }
        here.owners().retention().remove(id, claim::renewIfDue);
        var records = new AccountRecords(here.store(), here.accounts());
        if (deletion.isPresent()) {
            records.deleteAllButCredentials(
                    id); // a repeated unpack compares them, or sweeping deletes them
        } else {
            records.delete(id);
        }
        new DeclaredRows(here.accounts().registry(), here.catalogue()).erase(id, Erasure.WITH_MAIL);
    }

    private Deletion givenUp(Deletion it) {
        return here.isErased(it)
                ? Deletion.givenUpAfterErasure(it.entry())
                : Deletion.givenUp(it.entry());
    }

    /** The log may be missing or incomplete, and so cannot say which contents there are. */
    private void removeWritten(Claim claim) {
        AccountId id = claim.intent().account();
        DeletionGuard guard = here.owners().guard();
        ContentDeleter contents =
                guard.deleter(new DeleteContents(here.store().messages(), here.store().blobs()));
        for (long block : claim.intent().emailBlocks()) {
            LongStream.range(Math.max(1, block * BLOCK), (block + 1) * BLOCK)
                    .mapToObj(EmailId::new)
                    .gather(Gatherers.windowFixed(RetentionLimits.SWEPT_AT_ONCE))
                    .forEach(some -> contents.deleteAll(id, some));
            claim.renewIfDue();
        }
        contents.forget(id);
        guard.deleteLog(here.store().accountLog(), id);
    }
}
