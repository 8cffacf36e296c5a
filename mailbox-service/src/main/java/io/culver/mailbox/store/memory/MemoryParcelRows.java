package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.ParcelRows;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import io.culver.storage.NeedsBucket;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** The rows about object storage, in memory. */
final class MemoryParcelRows implements ParcelRows, NeedsBucket {
    private final Map<AccountId, NavigableMap<Long, Stored>> accounts = new LinkedHashMap<>();
    private boolean isSet;

    private NavigableMap<Long, Stored> of(AccountId account) {
        return accounts.getOrDefault(account, Collections.emptyNavigableMap());
    }

    @Override
    public synchronized Optional<Stored> find(AccountId account, long number) {
        return Optional.ofNullable(of(account).get(number));
    }

    @Override
    public synchronized List<Stored> list(AccountId account, long from, int limit) {
        return of(account).tailMap(from).values().stream().limit(limit).toList();
    }

    @Override
    public synchronized boolean swap(AccountId account, Optional<UUID> expected, Stored next) {
        WritePermit.use();
        CallSizes.checkRow(next);
        if (!expected.equals(find(account, next.number()).map(Stored::version))) {
            return false;
        }
        accounts.computeIfAbsent(account, _ -> new TreeMap<>()).put(next.number(), next);
        return true;
    }

    @Override
    public synchronized boolean delete(AccountId account, long number, UUID expected) {
        WritePermit.use();
        if (find(account, number).filter(it -> it.version().equals(expected)).isEmpty()) {
            return false;
        }
        of(account).remove(number);
        accounts.remove(account, Map.of());
        return true;
    }

    @Override
    public void forEachAccount(Consumer<AccountId> visitor) {
        all().forEach(visitor);
    }

    private synchronized List<AccountId> all() {
        return List.copyOf(accounts.keySet());
    }

    @Override
    public NeedsBucket needsBucket() {
        return this;
    }

    @Override
    public synchronized boolean isSet() {
        return isSet;
    }

    @Override
    public synchronized void set(boolean isNeeded) {
        WritePermit.use();
        isSet = isNeeded;
    }
}
