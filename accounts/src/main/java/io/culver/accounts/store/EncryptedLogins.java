package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Histories of logins that are encrypted with their account's key. The time of the last login stays
 * readable, so that lists of accounts need no keys.
 */
record EncryptedLogins(LoginHistories stored, AccountStore.Cipher cipher)
        implements LoginHistories {
    private static StoredLogins with(StoredLogins history, Octets logins) {
        return new StoredLogins(history.version(), history.last(), logins);
    }

    private StoredLogins encrypt(AccountId account, StoredLogins plain) {
        return with(plain, cipher.encrypt(account, Optional.empty(), plain.logins()));
    }

    private StoredLogins decrypt(AccountId account, StoredLogins history) {
        return with(history, cipher.decrypt(account, Optional.empty(), history.logins()));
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
                .ifPresent(plain -> {
                    StoredLogins next = encrypt(account, plain);
                    var _ =
                            next.equals(plain)
                                    || stored.swap(account, Optional.of(plain.version()), next);
                });
    }
}
