package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.StoredLogins;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Histories of logins that are encrypted with their account's key. The time of the last login stays
 * readable, so that lists of accounts need no keys.
 *
 * @param isFinalized whether no node of 0.7 can read the store any more
 */
record EncryptedLogins(LoginHistories stored, StoreCipher cipher, BooleanSupplier isFinalized)
        implements LoginHistories {
    /** Visits an account's value as it is stored. */
    static void visit(AccountStore below, AccountId account, BiConsumer<Place, Octets> visitor) {
        below.logins().find(account).ifPresent(it -> visitor.accept(place(account), it.logins()));
    }

    private static Place place(AccountId account) {
        UUID id = account.value();
        return Place.of(
                Place.Kind.LOGINS,
                account,
                id.getMostSignificantBits(),
                id.getLeastSignificantBits());
    }

    private static StoredLogins with(StoredLogins history, Octets logins) {
        return new StoredLogins(history.version(), history.last(), logins);
    }

    private StoredLogins encrypt(AccountId account, StoredLogins plain) {
        return cipher.hasKeys() && isFinalized.getAsBoolean()
                ? with(plain, cipher.encrypt(place(account), plain.logins()))
                : plain;
    }

    private StoredLogins decrypt(AccountId account, StoredLogins history) {
        return with(history, cipher.decrypt(place(account), history.logins()));
    }

    @Override
    public Optional<StoredLogins> find(AccountId account) {
        return stored.find(account).map(it -> decrypt(account, it));
    }

    @Override
    public Optional<StoredLogins> findQuickly(AccountId account) {
        return stored.findQuickly(account).map(it -> decrypt(account, it));
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, StoredLogins next) {
        return stored.swap(account, expected, encrypt(account, next));
    }

    @Override
    public void delete(AccountId account) {
        stored.delete(account);
    }

    @Override
    public Map<AccountId, Instant> lastOf(List<AccountId> accounts) {
        return stored.lastOf(accounts);
    }

    /** Encrypts a plain history. It keeps its version, so that no other writer has to repeat. */
    void convert(AccountId account) {
        stored.find(account)
                .filter(it -> !StoreCipher.mayBeEncrypted(it.logins().shared()))
                .ifPresent(plain -> {
                    StoredLogins next = encrypt(account, plain);
                    var _ =
                            next.equals(plain)
                                    || stored.swap(account, Optional.of(plain.version()), next);
                });
    }
}
