package io.culver.mailbox.store;

import io.culver.accounts.store.DirectorySlice;
import io.culver.model.AccountId;
import java.util.List;
import java.util.Optional;

/** The upkeep of credentials, logins and the registry in an encrypted store. ADR 0135 */
public interface AccountRows {
    /**
     * One walk that encrypts plain rows, and gives hidden names the key of the active master key.
     * Each step can be repeated, and leaves out what needs a missing data key.
     */
    interface Conversion {
        void ofAccount(AccountId account);

        /** The steps for these slices of the registry. They can run at once. */
        List<Runnable> ofRegistry(DirectorySlice first, DirectorySlice last);

        /** To be called after the steps of all slices: deletes the keys that they have replaced. */
        void end();
    }

    /** Absent until the upgrade is finalized. */
    Optional<Conversion> beginConversion();

    /**
     * If a key of hidden names is gone, as after a restore with later keys, runs what adds these
     * names again.
     */
    void mendHiddenNames(Runnable adding);
}
