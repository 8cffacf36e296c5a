package io.culver.mailbox.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.Optional;

/** Gives a store the data keys that its backups have. Thread-safe. ADR 0134 */
public interface KeyRecovery {
    /** The result for a key from a backup. Only the first changes anything. */
    enum Outcome {
        TAKEN,
        /** The stored key works. */
        NEEDLESS,
        /** The account has no log. */
        ERASED,
        WRONG,
        /** No intact value shows that it is the right one. */
        UNPROVEN
    }

    /** Whether the account exists, and needs a key that its row does not have. */
    boolean isLost(AccountId account);

    /** Whether a stored value was encrypted with a data key of this owner. */
    boolean isNeeded(AccountId owner);

    /**
     * Stores a key under the active master key alone, if it is the one that its account lacks.
     *
     * @param offered as the backup has it
     * @param key its content
     */
    Outcome recover(DataKey offered, Octets key);

    /**
     * For a restored store that nobody uses yet: leaves an account with a key that fits its data
     * and that the chain's master keys open, or else without a row. Can be repeated.
     *
     * @param later as a later backup has it
     * @param chain of that backup
     */
    void take(AccountId account, Optional<DataKey> later, KeyChain chain);
}
