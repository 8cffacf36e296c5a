package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Retention settings in memory. */
final class MemoryRetentionSettings implements RetentionSettings {
    private final Map<AccountId, RetentionSetting> settings = new ConcurrentHashMap<>();

    @Override
    public Optional<RetentionSetting> find(AccountId account) {
        return Optional.ofNullable(settings.get(account));
    }

    @Override
    public void put(AccountId account, RetentionSetting setting) {
        WritePermit.use();
        settings.put(account, setting);
    }

    @Override
    public void delete(AccountId account) {
        WritePermit.use();
        settings.remove(account);
    }

    @Override
    public Optional<RetentionSetting> inForce(AccountId account) {
        return find(account);
    }
}
