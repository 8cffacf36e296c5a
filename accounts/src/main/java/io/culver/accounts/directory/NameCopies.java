package io.culver.accounts.directory;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The copies of a login name: by them, guests find an account's mailboxes, and groups their users.
 */
public record NameCopies(SharingRecords records, Groups groups) {
    /** Can be repeated. */
    public void write(DirectoryEntry entry, MailLifecycle.Shares shares) {
        shares.recordIn(records, entry.account(), entry.login());
        groups.rename(entry.account(), entry.login());
    }

    /**
     * A copy that is not this name. Versions before 0.6 left such when a rename was interrupted.
     */
    public Optional<LoginName> findOutdated(DirectoryEntry entry, MailLifecycle.Shares shares) {
        Stream<AccountId> ofGroups = groups.recorded(entry.account()).stream().map(Groups::usersOf);
        return Stream.concat(shares.users().stream(), ofGroups)
                .flatMap(it -> records.find(it, entry.account()).stream())
                .map(SharingRecords.Owner::login)
                .filter(it -> !it.equals(entry.login()))
                .findFirst();
    }
}
