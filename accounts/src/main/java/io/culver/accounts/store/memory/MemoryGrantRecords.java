package io.culver.accounts.store.memory;

import io.culver.accounts.store.GrantKey;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Keys of grants and ends of sessions in memory. */
final class MemoryGrantRecords implements GrantRecords {
    private final Map<UUID, GrantKey> keys = new ConcurrentHashMap<>();
    private final Set<SessionEnd> ends = ConcurrentHashMap.newKeySet();

    @Override
    public void addKey(GrantKey key) {
        WritePermit.use();
        keys.put(key.id(), key);
    }

    @Override
    public List<GrantKey> keys() {
        return List.copyOf(keys.values());
    }

    @Override
    public void deleteKey(UUID id) {
        WritePermit.use();
        keys.remove(id);
    }

    @Override
    public void add(SessionEnd end) {
        WritePermit.use();
        ends.add(end);
    }

    @Override
    public List<SessionEnd> sessionEnds(Set<AccountId> accounts) {
        return ends.stream().filter(it -> accounts.contains(it.account())).toList();
    }

    @Override
    public void deleteSessionEnds(Instant before) {
        WritePermit.use();
        ends.removeIf(it -> it.time().isBefore(before));
    }

    @Override
    public Optional<GrantKey> findKey(UUID id) {
        return keys().stream().filter(it -> it.id().equals(id)).findAny();
    }
}
