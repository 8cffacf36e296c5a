package io.culver.accounts.directory;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import java.util.List;

/**
 * The names that deleted accounts had, so that mail does not create them again. Of each name, a
 * digest is kept for ever: the record of a deletion ends with the account's retention.
 */
final class DeletedNames {
    private final NameDigests digests;
    private final AccountDirectory directory;

    DeletedNames(AccountStore store) {
        digests = NameDigests.deleted(store.sharing());
        directory = store.directory();
    }

    /** Records all names of an account. To be called before it is deleted. */
    void add(DirectoryEntry entry) {
        entry.names().forEach(digests::add);
    }

    /** Whether this version has deleted an account with this name, as it is written. */
    boolean contains(LoginName name) {
        return isRecorded(List.of(name));
    }

    /** The same for any of these names, by one read. */
    boolean isRecorded(List<LoginName> names) {
        return digests.containsAny(names);
    }

    /**
     * Whether a deleted account had one of these names. One read if it had. Otherwise the deletions
     * within their retention are looked up, as versions up to 0.2 recorded no names.
     */
    boolean containsAny(List<LoginName> names) {
        if (isRecorded(names)) {
            return true;
        }
        List<Deletion> found = directory.findDeletions(names);
        found.forEach(it -> add(it.entry()));
        return !found.isEmpty();
    }
}
