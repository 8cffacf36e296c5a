package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An account with its names and password hash.
 *
 * @param login its main name
 * @param aliases further names, which have the same effect
 * @param isDisabled whether all logins are refused
 */
public record DirectoryEntry(
        LoginName login,
        AccountId account,
        PasswordHash hash,
        Set<LoginName> aliases,
        boolean isDisabled) {
    public DirectoryEntry {
        aliases = Set.copyOf(aliases);
        if (aliases.contains(login)) {
            throw new IllegalArgumentException("the login name is an alias, too: " + login);
        }
    }

    /** An enabled account with one name. */
    public DirectoryEntry(LoginName login, AccountId account, PasswordHash hash) {
        this(login, account, hash, Set.of(), false);
    }

    /** The login name and all aliases. */
    public Set<LoginName> names() {
        return Stream.concat(Stream.of(login), aliases.stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the account has a password of its own. */
    public boolean hasPassword() {
        return !hash.equals(PasswordHash.NONE);
    }

    /** This account with another password hash. */
    public DirectoryEntry with(PasswordHash other) {
        return new DirectoryEntry(login, account, other, aliases, isDisabled);
    }

    /** This account with other names. */
    public DirectoryEntry with(LoginName otherLogin, Set<LoginName> otherAliases) {
        return new DirectoryEntry(otherLogin, account, hash, otherAliases, isDisabled);
    }

    /** This account, disabled or enabled. */
    public DirectoryEntry withDisabled(boolean disabled) {
        return new DirectoryEntry(login, account, hash, aliases, disabled);
    }
}
