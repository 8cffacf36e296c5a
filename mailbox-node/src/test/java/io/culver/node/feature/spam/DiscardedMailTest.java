package io.culver.node.feature.spam;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.storage.embedded.EmbeddedConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

class DiscardedMailTest {
    @Nested
    class InMemory extends DiscardedMailContract {
        private final Store store = MemoryStore.open();

        @Override
        protected Store store() {
            return store;
        }
    }

    @Nested
    class Embedded extends DiscardedMailContract {
        private Store store;

        @BeforeEach
        void open(@TempDir Path directory) {
            store = EmbeddedStore.open(EmbeddedConfig.in(directory));
        }

        @AfterEach
        void close() {
            store.close();
        }

        @Override
        protected Store store() {
            return store;
        }
    }
}
