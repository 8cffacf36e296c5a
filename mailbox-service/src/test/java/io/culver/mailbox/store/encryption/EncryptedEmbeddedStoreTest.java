package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.StoreContracts;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.storage.embedded.EmbeddedConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EncryptedEmbeddedStoreTest extends StoreContracts {
    @TempDir private static Path directory;
    private static Store store;

    @BeforeAll
    static void open() {
        store = EncryptedStores.open(it -> EmbeddedStore.open(EmbeddedConfig.in(directory), it));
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
