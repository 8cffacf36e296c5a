package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The ports in which accounts and their logins are stored. */
public record AccountStore(
        AccountDirectory directory,
        CredentialStore credentials,
        LoginHistories logins,
        GrantRecords grants,
        SharingRecords sharing,
        Registry registry) {
    /**
     * What an encrypted store does with a value of an account: that of the credential with an id,
     * or else its history of logins. Calls fail with {@code UNAVAILABLE} while the key is missing.
     */
    public interface Cipher {
        /** False if no value is ever encrypted by this process. */
        boolean hasKeys();

        /** Returns a value as it is if it stays plain, or is encrypted already. */
        Octets encrypt(AccountId account, Optional<String> credential, Octets value);

        Octets decrypt(AccountId account, Optional<String> credential, Octets value);
    }

    /** These ports behind a cipher, with a registry that encrypts by itself. */
    public AccountStore behind(Cipher cipher, Registry encrypted) {
        return new AccountStore(
                directory,
                new EncryptedCredentials(credentials, cipher),
                new EncryptedLogins(logins, cipher),
                grants,
                sharing,
                encrypted);
    }

    /** Visits the values of an account as these ports have them, each named as for a cipher. */
    public void visit(AccountId account, BiConsumer<Optional<String>, Octets> visitor) {
        credentials.list(account).forEach(it -> visitor.accept(Optional.of(it.id()), it.value()));
        logins.find(account).ifPresent(it -> visitor.accept(Optional.empty(), it.logins()));
    }

    /** Encrypts those credentials and logins of an account that these ports have in plain. */
    public void convert(AccountId account, Cipher cipher) {
        new EncryptedCredentials(credentials, cipher).convert(account);
        new EncryptedLogins(logins, cipher).convert(account);
    }
}
