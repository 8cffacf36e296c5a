package io.culver.mailbox.store.cassandra;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.memory.SimpleMessageStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.util.List;
import java.util.Map;

/** Stores that write through one node and read through another. */
final class ReadElsewhere {
    private ReadElsewhere() {}

    static final class Messages extends SimpleMessageStore {
        private final MessageStore writer;
        private final MessageStore reader;

        Messages(MessageStore writer, MessageStore reader) {
            this.writer = writer;
            this.reader = reader;
        }

        @Override
        public void put(AccountId account, EmailId id, MessageMeta meta) {
            writer.put(account, id, meta);
        }

        @Override
        public MetaPage get(AccountId account, List<EmailId> ids) {
            return reader.get(account, ids);
        }

        @Override
        public void delete(AccountId account, EmailId id) {
            writer.delete(account, id);
        }

        @Override
        public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
            return reader.sortKeys(account, ids);
        }

        @Override
        public ThreadLinks threads() {
            return writer.threads();
        }

        @Override
        public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
            writer.putSortKeys(account, keys);
        }
    }

    static final class Blobs extends BlobRows {
        private final BlobStore writer;
        private final BlobStore reader;

        Blobs(BlobStore writer, BlobStore reader) {
            this.writer = writer;
            this.reader = reader;
        }

        @Override
        public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
            writer.putUnencrypted(blob, chunk, octets);
        }

        @Override
        public Octets getUnencrypted(BlobId blob, int chunk) {
            return reader.getUnencrypted(blob, chunk);
        }

        @Override
        public Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> blobs) {
            return reader.beginnings(account, blobs);
        }

        @Override
        public void delete(BlobId blob, int chunks) {
            writer.delete(blob, chunks);
        }
    }
}
