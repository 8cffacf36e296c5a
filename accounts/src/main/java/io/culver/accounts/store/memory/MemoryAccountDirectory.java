package io.culver.accounts.store.memory;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.runtime.Locks;
import io.culver.runtime.WritePermit;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Accounts in memory. */
final class MemoryAccountDirectory implements AccountDirectory {
    private final Lock lock = new ReentrantLock();

    /** By each of their names. */
    private final Map<LoginName, DirectoryEntry> entries = new HashMap<>();

    private final Map<AccountId, Deletion> deletions = new HashMap<>();

    private <T> T locked(Supplier<T> step) {
        return Locks.get(lock, step);
    }

    @Override
    public boolean add(DirectoryEntry entry) {
        WritePermit.use();
        return locked(() -> {
            boolean isFree = entry.names().stream().noneMatch(entries::containsKey);
            if (isFree) {
                put(entry);
            }
            return isFree;
        });
    }

    private void put(DirectoryEntry entry) {
        entry.names().forEach(name -> entries.put(name, entry));
    }

    @Override
    public Optional<DirectoryEntry> find(LoginName name) {
        return locked(() -> Optional.ofNullable(entries.get(name)));
    }

    @Override
    public Optional<DirectoryEntry> findQuickly(LoginName name) {
        return find(name);
    }

    @Override
    public Outcome replace(DirectoryEntry entry, DirectoryEntry next) {
        WritePermit.use();
        return locked(() -> {
            if (!entry.equals(entries.get(entry.login()))) {
                return Outcome.CHANGED;
            }
            if (next.names().stream()
                    .anyMatch(it -> !entry.equals(entries.getOrDefault(it, entry)))) {
                return Outcome.TAKEN;
            }
            entry.names().forEach(entries::remove);
            put(next);
            return Outcome.DONE;
        });
    }

    @Override
    public boolean delete(LoginName name, Instant time) {
        WritePermit.use();
        return locked(() -> {
            Optional<DirectoryEntry> found = find(name);
            found.ifPresent(entry -> {
                deletions.put(entry.account(), new Deletion(entry, time));
                entry.names().forEach(entries::remove);
            });
            return found.isPresent();
        });
    }

    @Override
    public Page page(Optional<LoginName> after, int limit) {
        String start = after.map(LoginName::value).orElse("");
        return Page.of(
                locked(() -> new LinkedHashSet<>(entries.values())).stream()
                        .filter(it -> it.account().toString().compareTo(start) > 0)
                        .sorted(Comparator.comparing(it -> it.account().toString()))
                        .limit(limit)
                        .map(it -> new Page.Entry(new LoginName(it.account().toString()), it))
                        .toList(),
                limit);
    }

    @Override
    public void forEach(Consumer<DirectoryEntry> visitor) {
        locked(() -> new LinkedHashSet<>(entries.values())).forEach(visitor);
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, Consumer<DirectoryEntry> visitor) {
        first.upTo(last).forEach(it -> forEach(it, visitor));
    }

    private void forEach(DirectorySlice slice, Consumer<DirectoryEntry> visitor) {
        locked(() ->
                        entries.values().stream()
                                .filter(it -> slice.contains(it.account()))
                                .distinct()
                                .toList())
                .forEach(visitor);
    }

    @Override
    public void forEachDeletion(Consumer<Deletion> visitor) {
        locked(() -> List.copyOf(deletions.values())).forEach(visitor);
    }

    @Override
    public void forEachDeletion(
            DirectorySlice first, DirectorySlice last, Consumer<Deletion> visitor) {
        first.upTo(last).forEach(it -> forEachDeletion(it, visitor));
    }

    private void forEachDeletion(DirectorySlice slice, Consumer<Deletion> visitor) {
        forEachDeletion(it -> {
            if (slice.contains(it.entry().account())) {
                visitor.accept(it);
            }
        });
    }

    @Override
    public void forgetDeletion(AccountId account) {
        WritePermit.use();
        var _ = locked(() -> Optional.ofNullable(deletions.remove(account)));
    }

    @Override
    public Optional<Deletion> findDeletion(AccountId account) {
        return locked(() -> Optional.ofNullable(deletions.get(account)));
    }

    @Override
    public List<Deletion> findDeletions(Collection<LoginName> names) {
        return AccountDirectory.scanDeletions(this, names);
    }

    @Override
    public void putDeletion(Deletion deletion) {
        WritePermit.use();
        var _ =
                locked(() ->
                        Optional.ofNullable(deletions.put(deletion.entry().account(), deletion)));
    }

    @Override
    public void requireRoom(LoginName login, Map<QuotaResource, QuotaSetting> quota) {}
}
