package io.culver.accounts.store.memory;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Records of shared mailboxes in memory. */
final class MemorySharingRecords implements SharingRecords {
    private final Map<AccountId, TreeMap<String, Owner>> records = new HashMap<>();

    @Override
    public synchronized List<Owner> owners(List<AccountId> users, int limit) {
        return users.stream()
                .map(it -> records.getOrDefault(it, new TreeMap<>()).values())
                .flatMap(all -> all.stream().limit(limit))
                .toList();
    }

    @Override
    public synchronized void put(AccountId user, Owner owner) {
        WritePermit.use();
        records.computeIfAbsent(user, _ -> new TreeMap<>()).put(owner.account().toString(), owner);
    }

    @Override
    public synchronized void delete(AccountId user, AccountId owner) {
        WritePermit.use();
        records.getOrDefault(user, new TreeMap<>()).remove(owner.toString());
    }

    @Override
    public synchronized void deleteAll(AccountId user) {
        WritePermit.use();
        records.remove(user);
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, AccountId> visitor) {
        if (first.index() == 0) {
            for (AccountId user : users()) {
                owners(List.of(user), Integer.MAX_VALUE)
                        .forEach(it -> visitor.accept(user, it.account()));
            }
        }
    }

    @Override
    public Optional<Owner> find(AccountId user, AccountId owner) {
        return owners(List.of(user), Integer.MAX_VALUE).stream()
                .filter(it -> it.account().equals(owner))
                .findAny();
    }

    private synchronized List<AccountId> users() {
        return List.copyOf(records.keySet());
    }
}
