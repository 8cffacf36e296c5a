package io.culver.imap.host;

import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.mailbox.store.memory.SimpleMessageStore;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** A memory store whose reads can be delayed. */
public final class HoldableStore {
    private final Store memory = MemoryStore.open();
    private final Messages messages = new Messages(memory.messages());

    /** The store with the delays. */
    Store ports() {
        return ReplacedPort.in(memory, messages);
    }

    /**
     * Delays reads of metadata and sort keys after the first {@code reads} until the latch is
     * released.
     */
    public void holdMetadataAfter(int reads, CountDownLatch until) {
        messages.until = until;
        messages.reads.set(reads);
    }

    private static final class Messages extends SimpleMessageStore {
        private final MessageStore memory;
        private final AtomicInteger reads = new AtomicInteger();
        private volatile CountDownLatch until = new CountDownLatch(0);

        Messages(MessageStore memory) {
            this.memory = memory;
        }

        @Override
        public void put(AccountId account, EmailId id, MessageMeta meta) {
            memory.put(account, id, meta);
        }

        @Override
        public MetaPage get(AccountId account, List<EmailId> ids) {
            read();
            return memory.get(account, ids);
        }

        private void read() {
            if (reads.decrementAndGet() < 0) {
                try {
                    until.await();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        }

        @Override
        public void delete(AccountId account, EmailId id) {
            memory.delete(account, id);
        }

        @Override
        public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
            read();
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
