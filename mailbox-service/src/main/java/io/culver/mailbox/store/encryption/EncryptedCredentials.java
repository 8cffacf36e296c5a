package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Credentials that are encrypted with their account's key. What {@code credential-keys} have sealed
 * stays sealed inside, as a standby gets it so.
 *
 * @param isFinalized whether no node of 0.7 can read the store any more
 */
record EncryptedCredentials(CredentialStore stored, StoreCipher cipher, BooleanSupplier isFinalized)
        implements CredentialStore {
    /** Visits an account's values as they are stored. */
    static void visit(AccountStore below, AccountId account, BiConsumer<Place, Octets> visitor) {
        below.credentials()
                .list(account)
                .forEach(it -> visitor.accept(place(account, it), it.value()));
    }

    private static Place place(AccountId account, StoredCredential credential) {
        byte[] address = (account + "/" + credential.id()).getBytes(StandardCharsets.US_ASCII);
        return new Place(Place.Kind.CREDENTIAL, account, Octets.wrap(address));
    }

    private StoredCredential encrypt(AccountId account, StoredCredential plain) {
        return cipher.hasKeys() && isFinalized.getAsBoolean()
                ? plain.with(cipher.encrypt(place(account, plain), plain.value()))
                : plain;
    }

    private StoredCredential decrypt(AccountId account, StoredCredential credential) {
        return StoreCipher.mayBeEncrypted(credential.value().shared())
                ? credential.with(cipher.decrypt(place(account, credential), credential.value()))
                : credential;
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
            Octets next =
                    StoreCipher.mayBeEncrypted(it.value().shared())
                            ? it.value()
                            : encrypt(account, it).value();
            var _ = next.equals(it.value()) || stored.replace(account, it, next);
        }
    }
}
