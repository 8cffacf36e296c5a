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

    /** Whether the account has a credential of this id. Needs no key. */
    boolean has(AccountId account, String id);

    /** {@link #has} for a store that reads all credentials of an account at once. */
    static boolean lists(CredentialStore store, AccountId account, String id) {
        return store.list(account).stream().anyMatch(it -> it.id().equals(id));
    }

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
    void deleteAll(AccountId account);

    /** {@link #deleteAll} for a store that deletes one credential at a time. */
    static void deleteEach(CredentialStore store, AccountId account) {
        for (StoredCredential credential : store.list(account)) {
            var _ = store.delete(account, credential.id());
        }
    }
}
