package io.culver.mailbox.store.memory;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.storage.Disk;
import io.culver.storage.LostChanges;
import io.culver.storage.StoreBackup;
import io.culver.storage.StoreLayout;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** A store in maps, lost when the process ends: for tests, simulations and trying Culver out. */
public final class MemoryStore {
    private MemoryStore() {}

    /** An empty store. */
    public static Store open() {
        return open(EncryptionConfig.NONE);
    }

    /** An empty store that can be encrypted. */
    public static Store open(EncryptionConfig encryption) {
        return open(encryption, StoreCipher::above);
    }

    /** An empty store without the layer that encrypts, above which several nodes can put theirs. */
    public static Store openBare() {
        return open(EncryptionConfig.NONE, (_, bare) -> bare);
    }

    private static Store open(
            EncryptionConfig encryption, BiFunction<StoreCipher, Store, Store> layer) {
        var logs = new MemoryAccountLog();
        var objects = new MemorySnapshotStore();
        AccountStore accounts = MemoryAccountStore.open();
        var cipher = new StoreCipher(encryption, accounts.registry(), logs, objects, () -> {});
        return layer.apply(
                cipher,
                new Store(
                        logs,
                        objects,
                        new MemoryMessageStore(cipher),
                        new MemoryBlobStore(),
                        new MemoryIndexManifests(),
                        new MemoryParcelRows(),
                        new MemoryRetentionSettings(),
                        new MemoryUidlPages(),
                        new MemoryExpiryRows(),
                        new MemoryLogPositions(),
                        new MemoryMarks(),
                        accounts,
                        Disk.NONE,
                        StoreBackup.NONE,
                        LostChanges.NONE,
                        Optional.empty(),
                        () ->
                                new StoreLayout(
                                        StoreLayout.Kind.MEMORY, "a store in memory", List.of()),
                        () -> {}));
    }
}
