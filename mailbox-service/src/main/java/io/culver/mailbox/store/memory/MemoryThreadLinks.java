package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.ThreadLinks;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Links in memory. */
final class MemoryThreadLinks implements ThreadLinks {
    private final Map<AccountId, Map<Integer, ThreadLinks.Link>> accounts =
            new ConcurrentHashMap<>();

    @Override
    public List<ThreadLinks.Link> find(AccountId account, Set<Integer> slots) {
        Map<Integer, ThreadLinks.Link> links = accounts.getOrDefault(account, Map.of());
        return slots.stream().flatMap(it -> Stream.ofNullable(links.get(it))).toList();
    }

    @Override
    public void put(AccountId account, Map<Integer, ThreadLinks.Link> links) {
        WritePermit.use();
        accounts.computeIfAbsent(account, _ -> new ConcurrentHashMap<>()).putAll(links);
    }

    @Override
    public void delete(AccountId account, Set<Integer> slots) {
        WritePermit.use();
        Optional.ofNullable(accounts.get(account)).ifPresent(it -> it.keySet().removeAll(slots));
    }

    @Override
    public void deleteAll(AccountId account) {
        WritePermit.use();
        accounts.remove(account);
    }
}
