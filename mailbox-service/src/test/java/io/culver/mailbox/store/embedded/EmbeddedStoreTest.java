package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.StoreContracts;
import io.culver.storage.embedded.EmbeddedConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedStoreTest extends StoreContracts {
    @TempDir private static Path directory;
    private static Store store;

    @BeforeAll
    static void open() {
        store = EmbeddedStore.open(EmbeddedConfig.in(directory));
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Override
    protected Store store() {
        return store;
    }
}
