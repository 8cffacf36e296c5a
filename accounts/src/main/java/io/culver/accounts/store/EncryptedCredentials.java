package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.List;
import java.util.Optional;

/**
 * Credentials that are encrypted with their account's key. What {@code credential-keys} have sealed
 * stays sealed inside, as a standby gets it so.
 */
record EncryptedCredentials(CredentialStore stored, AccountStore.Cipher cipher)
        implements CredentialStore {
    private StoredCredential encrypt(AccountId account, StoredCredential plain) {
        return plain.with(cipher.encrypt(account, Optional.of(plain.id()), plain.value()));
    }

    private StoredCredential decrypt(AccountId account, StoredCredential credential) {
        return credential.with(
                cipher.decrypt(account, Optional.of(credential.id()), credential.value()));
    }

    @Override
    public List<StoredCredential> list(AccountId account) {
        return stored.list(account).stream().map(it -> decrypt(account, it)).toList();
    }

    @Override
    public boolean has(AccountId account, String id) {
        return stored.has(account, id);
    }

    @Override
    public boolean add(AccountId account, StoredCredential credential) {
        return stored.add(account, encrypt(account, credential));
    }

    /** Reads only if the credential is not stored in the form that it would get now. */
    @Override
    public boolean replace(AccountId account, StoredCredential expected, Octets next) {
        Octets value = encrypt(account, expected.with(next)).value();
        if (stored.replace(account, encrypt(account, expected), value)) {
            return true;
        }
        return cipher.hasKeys()
                && stored.list(account).stream()
                        .filter(it -> decrypt(account, it).equals(expected))
                        .anyMatch(it -> stored.replace(account, it, value));
    }

    @Override
    public boolean delete(AccountId account, String id) {
        return stored.delete(account, id);
    }

    @Override
    public void deleteAll(AccountId account) {
        stored.deleteAll(account);
    }

    /** Encrypts the plain ones. Whoever changes one meanwhile encrypts it, too. */
    void convert(AccountId account) {
        for (StoredCredential it : stored.list(account)) {
            Octets next = encrypt(account, it).value();
            var _ = next.equals(it.value()) || stored.replace(account, it, next);
        }
    }
}
