package io.culver.node.admin.upkeep;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.MailLifecycle;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.LoginName;
import io.culver.node.frame.walk.job.JobOrder;
import java.util.Optional;
import java.util.function.Function;

/**
 * Names the operations that no round finishes, as they have no intent: those of versions before
 * 0.6, and those that a failover or a backup has cut.
 */
record HalfDone(Accounts accounts, AccountDirectory directory) {
    Optional<String> deletion(JobOrder order) {
        return find(
                order,
                it ->
                        Optional.of(it)
                                .filter(accounts.deletion()::isHalfDeleted)
                                .map(this::deletionText));
    }

    private String deletionText(DirectoryEntry entry) {
        return accounts.deletion().isOpen(entry.account())
                ? "an undelete was interrupted: repeat 'culver account undelete'"
                : "a delete or an undelete was interrupted, and the account is closed: run 'culver account undelete', or delete it again";
    }

    Optional<String> rename(JobOrder order, AccountState state) {
        MailLifecycle.Shares shares = AclIdentifiers.shares(state);
        return find(
                order,
                it ->
                        accounts.nameCopies()
                                .findOutdated(it, shares)
                                .map(_ -> renameText(it.login())));
    }

    private static String renameText(LoginName login) {
        return "a rename was interrupted, and shares or groups have the old name: run 'culver account rename %s %s'"
                .formatted(login, login);
    }

    /** Reads twice, as an operation may end between the reads. */
    private Optional<String> find(
            JobOrder order, Function<DirectoryEntry, Optional<String>> check) {
        return entry(order)
                .flatMap(check)
                .filter(_ -> accounts.intents().find(order.account()).isEmpty())
                .flatMap(_ -> entry(order))
                .flatMap(check);
    }

    private Optional<DirectoryEntry> entry(JobOrder order) {
        return order.login()
                .flatMap(directory::findQuickly)
                .filter(it -> it.account().equals(order.account()));
    }
}
