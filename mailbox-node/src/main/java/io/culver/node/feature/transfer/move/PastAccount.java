package io.culver.node.feature.transfer.move;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** An account as it was at a time. */
public record PastAccount(DirectoryEntry entry, AccountState state) {
    /**
     * Finds the account that has this name, or else one that was deleted with it since. Fails with
     * {@code NO_SUCH_ACCOUNT}; {@code CANNOT} if the time is not retained.
     */
    public static PastAccount find(
            AccountDirectory directory, AccountOwners owners, LoginName login, Instant time) {
        List<DirectoryEntry> candidates = new ArrayList<>(directory.find(login).stream().toList());
        for (Deletion it : directory.findDeletions(login.spellings())) {
            if (login.spellings().contains(it.entry().login())
                    && !it.time().isBefore(time)
                    && owners.retention().isWithin(it.entry().account(), it.time())) {
                candidates.add(it.entry());
            }
        }
        var refusal =
                new MailException(
                        MailError.NO_SUCH_ACCOUNT,
                        "No account with this name existed at that time");
        for (DirectoryEntry it : candidates) {
            try {
                AccountState state = owners.shipped(it.account()).at(time);
                if (state.mailboxCount() > 0) {
                    return new PastAccount(it, state);
                }
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.CANNOT);
                refusal = failure;
            }
        }
        throw refusal;
    }
}
