package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.AccountStore;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/** Encrypts credentials and histories of logins, once no node of 0.7 can read the store. */
record AccountCipher(StoreCipher cipher, Finalization finalization) implements AccountStore.Cipher {
    private static Place place(AccountId account, Optional<String> credential) {
        if (credential.isPresent()) {
            byte[] address = (account + "/" + credential.get()).getBytes(StandardCharsets.US_ASCII);
            return new Place(Place.Kind.CREDENTIAL, account, Octets.wrap(address));
        }
        UUID id = account.value();
        return Place.of(
                Place.Kind.LOGINS,
                account,
                id.getMostSignificantBits(),
                id.getLeastSignificantBits());
    }

    /** Visits the stored credentials and logins of an account. */
    static void visit(AccountStore below, AccountId account, BiConsumer<Place, Octets> visitor) {
        below.visit(
                account, (credential, value) -> visitor.accept(place(account, credential), value));
    }

    @Override
    public boolean hasKeys() {
        return cipher.hasKeys();
    }

    @Override
    public Octets encrypt(AccountId account, Optional<String> credential, Octets value) {
        return hasKeys()
                        && !StoreCipher.mayBeEncrypted(value.shared())
                        && finalization.getAsBoolean()
                ? cipher.encrypt(place(account, credential), value)
                : value;
    }

    @Override
    public Octets decrypt(AccountId account, Optional<String> credential, Octets value) {
        return StoreCipher.mayBeEncrypted(value.shared())
                ? cipher.decrypt(place(account, credential), value)
                : value;
    }
}
