package io.culver.mailbox.store.memory;

import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.store.Store;
import io.culver.storage.LostChanges;
import io.culver.storage.StoreBackup;
import io.culver.storage.StoreLayout;
import java.util.List;

/** A store in maps, lost when the process ends: for tests, simulations and trying Culver out. */
public final class MemoryStore {
    private MemoryStore() {}

    /** An empty store. */
    public static Store open() {
        return new Store(
                new MemoryAccountLog(),
                new MemorySnapshotStore(),
                new MemoryMessageStore(),
                new MemoryBlobStore(),
                new MemoryIndexManifests(),
                new MemoryParcelRows(),
                new MemoryRetentionSettings(),
                new MemoryUidlPages(),
                new MemoryExpiryRows(),
                new MemoryLogPositions(),
                MemoryAccountStore.open(),
                StoreBackup.NONE,
                LostChanges.NONE,
                () -> new StoreLayout(StoreLayout.Kind.MEMORY, "a store in memory", List.of()),
                () -> {});
    }
}
