package io.culver.mailbox.store.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.BlobStoreContract;
import io.culver.mailbox.store.ContentsContract;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MessageStoreContract;
import io.culver.mailbox.store.SlimMetasContract;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.StoreContracts;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.storage.cassandra.SharedCassandra;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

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

    @Test
    void skipsToTheNextMetaOfEitherForm() {
        var account = new AccountId(UUID.randomUUID());
        MessageStore messages = store.messages();
        for (long id : List.of(300L, 301L, 9_000L, 1_000_000L)) {
            var email = new EmailId(id);
            messages.put(
                    account,
                    email,
                    SlimMetasContract.meta(ContentBlob.of(account, email), "Subject: a\r\n\r\nb"));
        }
        messages.slimMetas()
                .orElseThrow()
                .slim(account, List.of(new EmailId(300), new EmailId(9_000)));

        assertEquals(299, messages.skipUnused(account, 1, 299));
        assertEquals(300, messages.skipUnused(account, 1, 1 << 20));
        assertEquals(301, messages.skipUnused(account, 301, 1 << 20));
        assertEquals(9_000, messages.skipUnused(account, 302, 1 << 20));
        assertEquals(1_000_000, messages.skipUnused(account, 9_001, 1 << 20));
        assertEquals(1 << 20, messages.skipUnused(account, 1_000_001, 1 << 20));
    }
}
