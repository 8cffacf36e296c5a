package io.culver.mailbox.store;

import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import java.util.Optional;
import java.util.UUID;

/**
 * The manifest of each account's search index, which lists the files of its copy. Linearizable per
 * account.
 */
public interface IndexManifests {
    /** In place of an account: the row with the scripts for all users. */
    AccountId GLOBAL_SCRIPTS = SharingRecords.derived("sieve", "global");

    /** The manifest of an account; absent if there is none. */
    Optional<IndexManifest> find(AccountId account);

    /** As {@link #find}, for rounds. A change whose outcome is unknown may appear later. */
    Optional<IndexManifest> findQuickly(AccountId account);

    /**
     * Replaces the manifest of this version, or adds one if {@code expected} is absent. Durable
     * when it returns, together with every chunk stored before.
     *
     * @param next at most 256 KiB
     * @return false, without a change, if the present version is another one
     */
    boolean swap(AccountId account, Optional<UUID> expected, IndexManifest next);

    /**
     * Deletes the manifest of this version. Returns false if the present version is another one.
     */
    boolean delete(AccountId account, UUID expected);
}
