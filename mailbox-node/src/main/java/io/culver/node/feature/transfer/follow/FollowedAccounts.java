package io.culver.node.feature.transfer.follow;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.FollowingMark;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.WholeState;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Clock;

/** Begins the runs of accounts that follow another server, and opens these accounts. */
public record FollowedAccounts(
        AccountOwners owners,
        AppendMessages uploads,
        MessageStore messages,
        AccountUidls uidls,
        SharingRecords sharing,
        HostedDomains domains,
        NewMailNotices notices,
        Clock clock) {
    /**
     * Begins a run that only compares, and opens the account if it is equal. Fails with {@code
     * CANNOT} unless the account follows.
     */
    public FollowRun beginOpening(DirectoryEntry entry, SourceAccount source) {
        WholeState.Stored stored = owners.wholeState(entry.account()).read();
        requireFollowing(stored);
        return new FollowRun(this, entry, stored, source, true);
    }

    /**
     * Begins a run that copies what has changed. Fails with {@code CANNOT} unless the account
     * follows, or is new.
     */
    public FollowRun beginCopying(DirectoryEntry entry, SourceAccount source) {
        WholeState.Stored stored = owners.wholeState(entry.account()).read();
        if (!stored.head().isFollowing() && FollowingMark.isIn(stored.state().annotations())) {
            throw new MailException(
                    MailError.CANNOT, "The account was opened, and follows no server any more");
        } else if (!stored.head().isFollowing() && stored.state().messageCount() > 0) {
            throw new MailException(
                    MailError.CANNOT,
                    "The account has mail of its own: UIDs can be kept only in a new one");
        }
        owners.guard().require(entry.account()); // each run drops the past
        // Changes nothing, but refuses a quota without room before any mail is fetched.
        domains.changeQuota(entry, source.quota(), () -> stored);
        return new FollowRun(this, entry, stored, source, false);
    }

    private static void requireFollowing(WholeState.Stored stored) {
        if (!stored.head().isFollowing()) {
            throw Cause.ACCOUNT_OPEN.refusal();
        }
    }

    /** Opens an account as it is, and returns its state. Fails with {@code CANNOT}. */
    public AccountState open(DirectoryEntry entry) {
        WholeState.Stored stored = owners.wholeState(entry.account()).read();
        requireFollowing(stored);
        return open(entry, stored);
    }

    AccountState open(DirectoryEntry entry, WholeState.Stored stored) {
        AccountId account = entry.account();
        // First, as a failure after the opening could not be made up for.
        AclIdentifiers.shares(stored.state()).recordIn(sharing, account, entry.login());
        WholeState.Stored last =
                owners.wholeState(account)
                        .replace(stored, AccountCopy.opened(stored.state()), Head.Status.OPEN);
        owners.claimAllRecent(account, last.state());
        notices.imported(account, last.state().seq());
        owners.wholeState(account).deleteOtherContents(last);
        return last.state();
    }
}
