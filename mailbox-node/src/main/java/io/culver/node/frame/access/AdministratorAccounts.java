package io.culver.node.frame.access;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.standing.Standing;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The accounts of administrators. An administrator's row keeps the name under which it was added,
 * as tokens, tasks and makers refer to it. So the present name and the standing are read from the
 * account.
 */
record AdministratorAccounts(
        AccountDirectory directory, LoginsByAccountId names, Standings standings) {
    /** That of their account; {@code GOOD} without one. */
    Standing standingOf(Administrator it) {
        return it.accountId()
                .map(id ->
                        entryOf(it).map(standings::of).orElseGet(() -> standings.withoutEntry(id)))
                .orElse(Standing.GOOD);
    }

    /** The login name that their account has, or had at its deletion; without one, their own. */
    LoginName nameOf(Administrator it) {
        return entryOf(it)
                .or(() -> it.accountId().flatMap(directory::findDeletion).map(Deletion::entry))
                .map(DirectoryEntry::login)
                .orElse(it.name());
    }

    /** The account with this name, or else the one that was last deleted under it. */
    Optional<AccountId> named(LoginName name) {
        return directory
                .find(name)
                .or(() ->
                        directory.findDeletions(List.of(name)).stream()
                                .max(Comparator.comparing(Deletion::time))
                                .map(Deletion::entry))
                .map(DirectoryEntry::account);
    }

    private Optional<DirectoryEntry> entryOf(Administrator it) {
        return it.accountId()
                .flatMap(id ->
                        entry(id, it.name())
                                .or(() ->
                                        names.find(id).flatMap(past -> entry(id, past.current()))));
    }

    private Optional<DirectoryEntry> entry(AccountId account, LoginName name) {
        return directory.findQuickly(name).filter(it -> it.account().equals(account));
    }
}
