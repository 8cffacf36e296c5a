package io.culver.node.admin.mailbox;

import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.runtime.Parallel;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Predicate;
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
        end(grantee, _ -> true);
    }

    /** The same, but negative rights stay. */
    public void endPositive(AccountId grantee) {
        end(grantee, it -> !it.isNegative());
    }

    /** Whether some account gives rights to the grantee, or may do so once it can be read again. */
    public boolean exist(AccountId grantee) {
        return records.owners(List.of(grantee), AccountLimits.SHARING_ACCOUNTS).stream()
                .anyMatch(it -> mayGive(it.account(), grantee));
    }

    private boolean mayGive(AccountId account, AccountId grantee) {
        try {
            return AclIdentifiers.shares(owners.owner(account).currentOutline())
                    .users()
                    .contains(grantee);
        } catch (MailException failure) {
            return failure.error() != MailError.NO_SUCH_ACCOUNT;
        }
    }

    private void end(AccountId grantee, Predicate<AclEntry> ends) {
        if (copy.isHeld()) {
            return;
        }
        Predicate<AclEntry> ofGrantee =
                ends.and(it -> SharingRecords.user(it.identifier()).equals(grantee));
        for (SharingRecords.Owner owner : records.owners(List.of(grantee), Integer.MAX_VALUE)) {
            // The thread that removes an account could still commit after a demotion.
            Future<Boolean> ending =
                    Parallel.begin(threads, () -> endAt(owner.account(), ofGrantee));
            if (Parallel.await(ending)) {
                records.delete(grantee, owner.account());
            }
        }
    }

    /** Returns false if the account accepts no changes, which must not hold up an erasure. */
    public boolean endAt(AccountId account, Predicate<AclEntry> ends) {
        try {
            if (owners.statuses().of(account) != Head.Status.OPEN) {
                return false;
            }
            AccountOwner owner = owners.owner(account);
            List<Request> requests =
                    owner.currentOutline().mailboxes().stream()
                            .flatMap(it -> ending(it, ends))
                            .toList();
            if (!requests.isEmpty()) {
                owner.executeAll(requests);
            }
            return true;
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_ACCOUNT, MailError.CORRUPTION);
            return false;
        }
    }

    private static Stream<Request> ending(MailboxState mailbox, Predicate<AclEntry> ends) {
        var none = new RightsChange.Replace(Rights.NONE);
        return mailbox.acl().entries().stream()
                .filter(ends)
                .map(it ->
                        new Request.SetAcl(mailbox.name(), it.identifier(), it.isNegative(), none));
    }
}
