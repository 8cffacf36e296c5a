package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.SlimMetasContract;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.StoreContracts;
import org.junit.jupiter.api.Nested;

class MemoryStoreTest extends StoreContracts {
    private final Store store = MemoryStore.open();

    @Override
    protected Store store() {
        return store;
    }

    @Nested
    class Slim extends SlimMetasContract {
        @Override
        protected MessageStore writer() {
            return store.messages();
        }

        @Override
        protected MessageStore reader() {
            return store.messages();
        }
    }
}
