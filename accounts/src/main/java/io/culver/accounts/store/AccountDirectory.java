package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The accounts by their names. Each name belongs to one account at most. Every change is atomic:
 * nobody sees an account with only some of its new names.
 */
public interface AccountDirectory {
    /** The result of a change. */
    enum Outcome {
        DONE,
        /** The account was changed or deleted by somebody else. */
        CHANGED,
        /** Another account has one of the names. */
        TAKEN
    }

    /**
     * Some accounts of a list.
     *
     * @param next the position after which the next page begins; empty if this is the last
     */
    record Page(List<Entry> entries, Optional<LoginName> next) {
        public Page {
            entries = List.copyOf(entries);
        }

        /**
         * An account in a page.
         *
         * @param position of the account in the list; may be a name that it has or had
         */
        public record Entry(LoginName position, DirectoryEntry entry) {}

        /** The page of a store that was asked for {@code limit} entries. */
        public static Page of(List<Entry> entries, int limit) {
            return new Page(
                    entries,
                    entries.size() < limit
                            ? Optional.empty()
                            : Optional.of(entries.getLast().position));
        }
    }

    /**
     * Fails with {@code LIMIT} if the domain of a new name has no room for an account with these
     * settings. That only saves work: {@link #add} and {@link #replace} decide, and can fail so.
     */
    void requireRoom(LoginName login, Map<QuotaResource, QuotaSetting> quota);

    /** Adds an account. Returns false, and changes nothing, if one of its names is taken. */
    boolean add(DirectoryEntry entry);

    /** The account with this login name or alias. */
    Optional<DirectoryEntry> find(LoginName name);

    /**
     * As {@link #find}, for what happens often. Returns every change that succeeded before; one
     * whose outcome is unknown may appear later.
     */
    Optional<DirectoryEntry> findQuickly(LoginName name);

    /**
     * Replaces an entry that is still the same, and changes nothing otherwise.
     *
     * @param next the same account, such as with another login name
     */
    Outcome replace(DirectoryEntry entry, DirectoryEntry next);

    /**
     * Deletes the account with this login name or alias, and adds a record of the deletion in place
     * of an earlier one. After a failure, both the account and the record may exist, but an account
     * is never deleted without a record. Returns false if no account has the name.
     */
    boolean delete(LoginName name, Instant time);

    /**
     * Up to {@code limit} accounts, in an order that the store decides. An account keeps its
     * position if it is renamed.
     *
     * @param after a position; empty for the first page
     */
    Page page(Optional<LoginName> after, int limit);

    /** Visits all accounts, in no particular order and without loading them all at once. */
    void forEach(Consumer<DirectoryEntry> visitor);

    /**
     * Visits the accounts of adjacent slices, which a store may read in one scan. Each account is
     * in one slice, and stays there if it is renamed.
     */
    void forEach(DirectorySlice first, DirectorySlice last, Consumer<DirectoryEntry> visitor);

    /** Visits all records of deletions in the same way. */
    void forEachDeletion(Consumer<Deletion> visitor);

    /** Visits the records of deletions of adjacent slices. Each is in one slice. */
    void forEachDeletion(DirectorySlice first, DirectorySlice last, Consumer<Deletion> visitor);

    /** Deletes the record of this account's deletion; succeeds if there is none. */
    void forgetDeletion(AccountId account);

    Optional<Deletion> findDeletion(AccountId account);

    /**
     * The records of the accounts that had one of these names or aliases, as they are written.
     * Cassandra has an index for that.
     */
    List<Deletion> findDeletions(Collection<LoginName> names);

    /** Stores the record of an account that has no name here, in place of one with another time. */
    void putDeletion(Deletion deletion);

    /** {@link #findDeletions} for a store without an index. */
    static List<Deletion> scanDeletions(AccountDirectory directory, Collection<LoginName> names) {
        List<Deletion> found = new ArrayList<>();
        directory.forEachDeletion(it -> {
            if (!Collections.disjoint(it.entry().names(), names)) {
                found.add(it);
            }
        });
        return found;
    }
}
