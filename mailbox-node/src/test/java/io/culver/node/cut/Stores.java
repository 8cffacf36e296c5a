package io.culver.node.cut;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.node.feature.standby.Hook;

/** Gives each run an empty store. */
interface Stores {
    /**
     * One store.
     *
     * @param cut as the node with the fault reaches it
     */
    record Opened(Store plain, Store cut) {}

    Stores MEMORY = inMemory(EncryptionConfig.NONE);

    static Stores inMemory(EncryptionConfig encryption) {
        return knife -> {
            Store plain = MemoryStore.open(encryption);
            return new Opened(plain, Hook.beforeAll(plain, () -> knife));
        };
    }

    Opened open(Knife knife);
}
