package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The rows about emptying Trash and Junk, in memory. */
final class MemoryExpiryRows implements ExpiryRows {
    private final Map<AccountId, ExpirySetting> settings = new ConcurrentHashMap<>();
    private final Map<AccountId, Octets> checks = new ConcurrentHashMap<>();

    @Override
    public Stored find(AccountId account) {
        return new Stored(
                settings.getOrDefault(account, ExpirySetting.NONE),
                checks.getOrDefault(account, Octets.EMPTY));
    }

    @Override
    public void put(AccountId account, ExpirySetting setting) {
        WritePermit.use();
        settings.put(account, setting);
    }

    @Override
    public void putCheck(AccountId account, Octets check) {
        WritePermit.use();
        checks.put(account, check);
    }

    @Override
    public void delete(AccountId account) {
        WritePermit.use();
        settings.remove(account);
        checks.remove(account);
    }
}
