package io.culver.accounts.standing;

import io.culver.accounts.source.Leavers;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.function.Predicate;

/**
 * Decides the standing of accounts. Asking for it also takes the user's groups from the LDAP
 * directory, as {@link Leavers} describes. Thread-safe.
 *
 * @param isSuspended whether a name is in a suspended domain; reads nothing
 */
public record Standings(
        AccountDirectory directory, Leavers leavers, Predicate<LoginName> isSuspended) {
    /** Usually reads nothing. A change in LDAP counts within {@link Leavers#KEPT}. */
    public Standing of(DirectoryEntry user) {
        return decide(user, leavers::includeForCertain);
    }

    /** Asks the LDAP directory now, for a command whose effect depends on the answer. */
    public Standing afresh(DirectoryEntry user) {
        leavers.forget(user.account());
        return of(user);
    }

    /** The same, but leaves the user's groups as they are. See {@link Leavers#includeNow}. */
    public Standing afreshWithoutGroups(DirectoryEntry user) {
        return decide(user, leavers::includeNow);
    }

    /** By the last stored answer of the LDAP directory, which is not asked. Writes nothing. */
    public Standing recorded(DirectoryEntry user) {
        return decide(user, leavers::wasIncludedForCertain);
    }

    /**
     * The standing of an account that no name finds. Unless it is deleted, an earlier version has
     * renamed it, and nothing speaks against it.
     */
    public Standing withoutEntry(AccountId account) {
        return directory.findDeletion(account).isPresent() ? Standing.DELETED : Standing.GOOD;
    }

    /** Whether the LDAP directory decides about any account. */
    public boolean followDirectory() {
        return leavers.hasDirectory();
    }

    /** Whether it decides about this one. */
    public boolean followDirectory(DirectoryEntry user) {
        return leavers.concerns(user);
    }

    /** Whether the LDAP directory decides about the account, and has just failed to respond. */
    public boolean lackAnswerOn(DirectoryEntry user) {
        return !user.isDisabled() && followDirectory(user) && leavers.isAway();
    }

    /** Whether a master user may open the account, which does not depend on its own user. */
    public boolean isOpen(DirectoryEntry user) {
        return decide(user, _ -> false) == Standing.GOOD;
    }

    private Standing decide(DirectoryEntry user, Predicate<DirectoryEntry> hasLeft) {
        if (user.isDisabled()) {
            return Standing.DISABLED;
        }
        if (hasLeft.test(user)) {
            return Standing.LEFT;
        }
        return isSuspended.test(user.login()) ? Standing.SUSPENDED : Standing.GOOD;
    }
}
