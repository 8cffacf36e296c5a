package io.culver.node.feature.spam;

import io.culver.mailbox.store.Store;
import io.culver.storage.cassandra.SharedCassandra;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class DiscardedMailIT extends DiscardedMailContract {
    private static Store store;

    @BeforeAll
    static void open() {
        store = SharedCassandra.open(SharedCassandra.config("discarded_mail"));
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
