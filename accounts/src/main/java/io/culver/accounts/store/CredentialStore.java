package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.List;

/**
 * The credentials that accounts have besides their passwords, such as app passwords. Linearizable
 * per credential.
 */
public interface CredentialStore {
    /** All credentials of an account, in the order of their ids. */
    List<StoredCredential> list(AccountId account);

    /** Adds a credential. Returns false, and changes nothing, if the account has one of this id. */
    boolean add(AccountId account, StoredCredential credential);

    /**
     * Replaces the value of a credential that is still the same. Returns false if it was changed or
     * deleted.
     *
     * @param next at most 4 KiB
     */
    boolean replace(AccountId account, StoredCredential expected, Octets next);

    /** Deletes a credential. Returns false if there is none. */
    boolean delete(AccountId account, String id);

    /** Deletes all credentials of an account. */
    default void deleteAll(AccountId account) {
        for (StoredCredential credential : list(account)) {
            var _ = delete(account, credential.id());
        }
    }
}
