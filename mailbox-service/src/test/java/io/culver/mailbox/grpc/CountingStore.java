package io.culver.mailbox.grpc;

import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.ReplacedPort;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.mailbox.store.memory.SimpleMessageStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A memory store that counts its contents and reads. */
final class CountingStore {
    private final Store memory = MemoryStore.open();
    private final CountingBlobs blobs = new CountingBlobs(memory.blobs());
    private final CountingMessages messages = new CountingMessages(memory.messages());

    Store ports() {
        return ReplacedPort.in(ReplacedPort.in(memory, blobs), messages);
    }

    int chunks() {
        return blobs.held.size();
    }

    /** Refuses the metadata of messages, which are written after their octets. */
    void refuseMetas() {
        messages.isRefusing.set(true);
    }

    /** Stores messages from now on as versions without sort keys did. */
    void omitSortKeys() {
        messages.hasSortKeys.set(false);
    }

    /** Runs a step before each read of sort keys. */
    void beforeSortKeys(Runnable step) {
        messages.beforeSortKeys = step;
    }

    int metas() {
        return messages.held.size();
    }

    int metaReads() {
        return messages.reads.get();
    }

    int chunkReads() {
        return blobs.reads.get();
    }

    /** The number of messages whose sort keys were requested. */
    int sortKeysRead() {
        return messages.sortKeysRead.get();
    }

    /** The highest number of concurrent writes of chunks. */
    int mostChunksUnderWay() {
        return blobs.most.get();
    }

    private record ChunkKey(BlobId blob, int chunk) {}

    private record MetaKey(AccountId account, EmailId email) {}

    private static final class CountingBlobs extends BlobRows {
        private final BlobStore memory;
        private final Set<ChunkKey> held = ConcurrentHashMap.newKeySet();
        private final AtomicInteger underWay = new AtomicInteger();
        private final AtomicInteger most = new AtomicInteger();
        private final AtomicInteger reads = new AtomicInteger();

        CountingBlobs(BlobStore memory) {
            this.memory = memory;
        }

        @Override
        public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
            most.accumulateAndGet(underWay.incrementAndGet(), Math::max);
            memory.putUnencrypted(blob, chunk, octets);
            held.add(new ChunkKey(blob, chunk));
            underWay.decrementAndGet();
        }

        @Override
        public Octets getUnencrypted(BlobId blob, int chunk) {
            reads.incrementAndGet();
            return memory.getUnencrypted(blob, chunk);
        }

        @Override
        public void delete(BlobId blob, int chunks) {
            memory.delete(blob, chunks);
            held.removeIf(key -> key.blob.equals(blob) && key.chunk < chunks);
        }
    }

    private static final class CountingMessages extends SimpleMessageStore {
        private final MessageStore memory;
        private final Set<MetaKey> held = ConcurrentHashMap.newKeySet();
        private final AtomicBoolean isRefusing = new AtomicBoolean();
        private final AtomicBoolean hasSortKeys = new AtomicBoolean(true);
        private final AtomicInteger reads = new AtomicInteger();
        private final AtomicInteger sortKeysRead = new AtomicInteger();
        private volatile Runnable beforeSortKeys = () -> {};

        CountingMessages(MessageStore memory) {
            this.memory = memory;
        }

        @Override
        public void put(AccountId account, EmailId id, MessageMeta meta) {
            if (isRefusing.get()) {
                throw new MailException(MailError.UNAVAILABLE, "The store takes no more");
            }
            memory.put(account, id, meta);
            if (!hasSortKeys.get()) {
                memory.putSortKeys(account, Map.of(id, Octets.EMPTY));
            }
            held.add(new MetaKey(account, id));
        }

        @Override
        public MetaPage get(AccountId account, List<EmailId> ids) {
            reads.incrementAndGet();
            return memory.get(account, ids);
        }

        @Override
        public void delete(AccountId account, EmailId id) {
            memory.delete(account, id);
            held.remove(new MetaKey(account, id));
        }

        @Override
        public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
            beforeSortKeys.run();
            sortKeysRead.addAndGet(ids.size());
            return memory.sortKeys(account, ids);
        }

        @Override
        public ThreadLinks threads() {
            return memory.threads();
        }

        @Override
        public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
            memory.putSortKeys(account, keys);
        }
    }
}
