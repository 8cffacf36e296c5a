package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.StoreContracts;
import io.culver.mailbox.store.memory.MemoryStore;

class EncryptedMemoryStoreTest extends StoreContracts {
    private final Store store = EncryptedStores.open(MemoryStore::open);

    @Override
    protected Store store() {
        return store;
    }
}
