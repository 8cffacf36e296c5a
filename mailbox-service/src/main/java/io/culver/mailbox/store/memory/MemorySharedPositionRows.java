package io.culver.mailbox.store.memory;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** Shared positions in memory. */
final class MemorySharedPositionRows implements SharedPositionRows {
    private final Map<AccountId, Found> rows = new ConcurrentHashMap<>();

    @Override
    public Optional<Found> find(AccountId account) {
        return Optional.ofNullable(rows.get(account));
    }

    @Override
    public synchronized boolean swap(
            AccountId account, Optional<UUID> expected, UUID version, Octets value) {
        WritePermit.use();
        if (!find(account).map(Found::version).equals(expected)) {
            return false;
        }
        rows.put(account, new Found(version, value));
        return true;
    }

    @Override
    public synchronized void delete(AccountId account, Found row) {
        WritePermit.use();
        rows.remove(account, row);
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, Octets> visitor) {
        rows.forEach((account, row) -> {
            int slice = SharedPositionRows.sliceOf(account);
            if (slice >= first.index() && slice <= last.index()) {
                visitor.accept(account, row.value());
            }
        });
    }
}
