package io.culver.accounts.store.memory;

import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.StoredLogins;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Login histories in memory. */
final class MemoryLoginHistories implements LoginHistories {
    private final Map<AccountId, StoredLogins> histories = new HashMap<>();

    @Override
    public synchronized Optional<StoredLogins> find(AccountId account) {
        return Optional.ofNullable(histories.get(account));
    }

    @Override
    public Optional<StoredLogins> findQuickly(AccountId account) {
        return find(account);
    }

    @Override
    public synchronized boolean swap(
            AccountId account, Optional<UUID> expected, StoredLogins next) {
        WritePermit.use();
        if (!expected.equals(find(account).map(StoredLogins::version))) {
            return false;
        }
        histories.put(account, next);
        return true;
    }

    @Override
    public synchronized void delete(AccountId account) {
        WritePermit.use();
        histories.remove(account);
    }

    @Override
    public Map<AccountId, Instant> lastOf(List<AccountId> accounts) {
        return LoginHistories.lastOfEach(this, accounts);
    }
}
