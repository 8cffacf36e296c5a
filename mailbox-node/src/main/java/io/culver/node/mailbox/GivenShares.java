package io.culver.node.mailbox;

import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Parallel;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.storage.WritePermit;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Ends the rights that other accounts have given to a user or a group who is erased. */
public record GivenShares(
        AccountOwners owners, SharingRecords records, StoreCopy copy, Executor threads) {
    /**
     * Can be repeated. A standby changes no log, and gets the entries from its primary.
     *
     * @param grantee as of {@link SharingRecords#user}
     */
    public void end(AccountId grantee) {
        if (copy.isHeld()) {
            return;
        }
        WritePermit permit = WritePermit.current();
        for (SharingRecords.Owner owner : records.owners(List.of(grantee), Integer.MAX_VALUE)) {
            // The thread that removes an account could still commit after a demotion.
            Supplier<Boolean> ending = () -> permit.get(() -> endAt(owner.account(), grantee));
            if (Parallel.begin(threads, ending).get()) {
                records.delete(grantee, owner.account());
            }
        }
    }

    /** Returns false if the account accepts no changes, which must not hold up an erasure. */
    private boolean endAt(AccountId account, AccountId grantee) {
        try {
            if (owners.statuses().of(account) != Head.Status.OPEN) {
                return false;
            }
            AccountOwner owner = owners.owner(account);
            List<Request> requests =
                    owner.currentOutline().mailboxes().stream()
                            .flatMap(it -> ending(it, grantee))
                            .toList();
            if (!requests.isEmpty()) {
                owner.executeAll(requests);
            }
            return true;
        } catch (MailException failure) {
            if (failure.error() != MailError.NO_SUCH_ACCOUNT
                    && failure.error() != MailError.CORRUPTION) {
                throw failure;
            }
            return false;
        }
    }

    private static Stream<Request> ending(MailboxState mailbox, AccountId grantee) {
        var none = new RightsChange.Replace(Rights.NONE);
        return mailbox.acl().entries().stream()
                .filter(it -> SharingRecords.user(it.identifier()).equals(grantee))
                .map(it ->
                        new Request.SetAcl(mailbox.name(), it.identifier(), it.isNegative(), none));
    }
}
