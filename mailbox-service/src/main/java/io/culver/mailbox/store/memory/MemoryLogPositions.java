package io.culver.mailbox.store.memory;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.runtime.WritePermit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The positions of receivers, in memory. */
final class MemoryLogPositions implements LogPositions {

    private record Key(Receiver receiver, AccountId account) {}

    private final Map<Key, Stored> rows = new ConcurrentHashMap<>();
    private final SharedPositionRows shared = new MemorySharedPositionRows();

    @Override
    public Optional<Stored> find(Receiver receiver, AccountId account) {
        return Optional.ofNullable(rows.get(new Key(receiver, account)));
    }

    @Override
    public boolean swap(
            Receiver receiver, AccountId account, Optional<UUID> expected, Stored next) {
        WritePermit.use();
        var key = new Key(receiver, account);
        return expected.isEmpty()
                ? rows.putIfAbsent(key, next) == null
                : having(key, expected.get()).map(it -> rows.replace(key, it, next)).orElse(false);
    }

    @Override
    public boolean delete(Receiver receiver, AccountId account, UUID expected) {
        WritePermit.use();
        var key = new Key(receiver, account);
        return having(key, expected).map(it -> rows.remove(key, it)).orElse(false);
    }

    private Optional<Stored> having(Key key, UUID version) {
        return Optional.ofNullable(rows.get(key)).filter(it -> it.version().equals(version));
    }

    @Override
    public void forEach(Receiver receiver, DirectorySlice slice, Consumer<AccountId> visitor) {
        rows.keySet().stream()
                .filter(it ->
                        it.receiver.equals(receiver) && receiver.sliceOf(it.account).equals(slice))
                .map(Key::account)
                .forEach(visitor);
    }

    @Override
    public SharedPositionRows shared() {
        return shared;
    }

    @Override
    public List<AccountId> list(Receiver receiver, Predicate<DirectorySlice> slices, int limit) {
        return rows.keySet().stream()
                .filter(it ->
                        it.receiver.equals(receiver) && slices.test(receiver.sliceOf(it.account)))
                .map(Key::account)
                .limit(limit)
                .toList();
    }
}
