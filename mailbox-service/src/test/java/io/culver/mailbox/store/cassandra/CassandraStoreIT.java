package io.culver.mailbox.store.cassandra;

import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.BlobStoreContract;
import io.culver.mailbox.store.ContentsContract;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MessageStoreContract;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.StoreContracts;
import io.culver.storage.cassandra.SharedCassandra;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

class CassandraStoreIT extends StoreContracts {
    private static Store store;

    /** The store of another node, which has nothing cached that the first one wrote. */
    private static Store other;

    @BeforeAll
    static void open() {
        var config = SharedCassandra.config("store_contracts");

        store = SharedCassandra.open(config);
        other = SharedCassandra.open(config);
    }

    @AfterAll
    static void close() {
        store.close();
        other.close();
    }

    @Override
    protected Store store() {
        return store;
    }

    @Nested
    class MessagesOfAnotherNode extends MessageStoreContract {
        @Override
        protected MessageStore messages() {
            return new ReadElsewhere.Messages(store.messages(), other.messages());
        }
    }

    @Nested
    class SmallMessagesOfAnotherNode extends ContentsContract {
        @Override
        protected Store store() {
            return store;
        }

        @Override
        protected Store reader() {
            return other;
        }
    }

    @Nested
    class BlobsOfAnotherNode extends BlobStoreContract {
        @Override
        protected BlobStore blobs() {
            return new ReadElsewhere.Blobs(store.blobs(), other.blobs());
        }
    }

    @Nested
    class Slim extends InterruptedMovesContract {
        @Override
        protected MessageStore writer() {
            return store.messages();
        }

        @Override
        protected MessageStore reader() {
            return other.messages();
        }
    }
}
