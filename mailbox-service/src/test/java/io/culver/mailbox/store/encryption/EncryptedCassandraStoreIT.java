package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.StoreContracts;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.storage.cassandra.SharedCassandra;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class EncryptedCassandraStoreIT extends StoreContracts {
    private static Store store;

    @BeforeAll
    static void open() {
        store =
                EncryptedStores.open(it ->
                        CassandraStore.open(
                                SharedCassandra.config("encrypted_contracts"),
                                it,
                                OpenTelemetry.noop(),
                                new SimpleMeterRegistry()));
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
