package io.culver.accounts.directory;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Finds what a store records of an account that is known from an earlier time. Writes nothing. */
public record AccountTraces(AccountStore store) {

    /**
     * The account as it is named in this store. Reads the whole directory if its rename was not
     * recorded.
     */
    public Optional<DirectoryEntry> named(DirectoryEntry earlier, BooleanSupplier isOpen) {
        var names = new AccountNames(store);
        return names.find(earlier.account(), List.of(earlier.login()))
                .or(() ->
                        isOpen.getAsBoolean() ? names.search(earlier.account()) : Optional.empty());
    }

    /**
     * Whether an account with this name was deleted here, of which the name's digest may be all
     * that is left.
     */
    public boolean wasDeleted(LoginName login) {
        return NameDigests.deleted(store.sharing()).containsAny(login.spellings());
    }

    /** Whether an account has given up this name. */
    public boolean wasGivenUp(LoginName login) {
        return NameDigests.former(store.sharing()).containsAny(login.spellings());
    }
}
