package io.culver.mailbox.grpc;

import static io.culver.mailbox.grpc.RunningService.mail;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.ReplacedPort;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.model.SearchCriteria;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.proto.CriteriaCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.mailbox.v1.SearchRequest;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A scan of messages stops when its client has disconnected. RFC 9051 §6.4.4 */
class AbandonedScanTest {
    private static final SearchCriteria HELLO = new SearchCriteria.Body("hello");

    /** Messages are read in batches. */
    @Test
    void stopsAtTheBatchDuringWhichTheCallerDisconnects() throws Exception {
        Store memory = MemoryStore.open();
        var blobs = new SlowBlobs(memory.blobs());
        try (var running = new RunningService(ReplacedPort.in(memory, blobs))) {
            int messages = TextSearchLimits.SMALL_SCAN_MESSAGES + 1; // so that scans need turns
            byte[][] mails = new byte[messages / 2][];
            Arrays.fill(mails, mail("one of several batches"));
            running.append("INBOX", mails);
            running.append("INBOX", mails);
            long mailbox = running.append("INBOX", mail("the last")).getMailboxId();
            running.search.isDown = true;
            for (int time = 0; time < TextSearchLimits.SCANS_AT_ONCE; time++) {
                searchAndDisconnect(running, blobs, mailbox);
            }
            assertEquals(TextSearchLimits.SCANS_AT_ONCE, blobs.reads.get());

            // The abandoned scans have released their permits.
            assertEquals(UidSet.of(new Uid(1), new Uid(messages)), search(running, mailbox));
            int batches =
                    2 * Math.ceilDiv(MailboxLimits.METAS_PER_READ, MailboxLimits.BEGINNINGS) + 1;
            assertEquals(TextSearchLimits.SCANS_AT_ONCE + batches, blobs.reads.get());
        }
    }

    /** Searches, and disconnects while the first messages are read. */
    private static void searchAndDisconnect(RunningService running, SlowBlobs blobs, long mailbox)
            throws Exception {
        blobs.hold();
        Context.CancellableContext caller = Context.current().withCancellation();
        var left =
                new FutureTask<>(() ->
                        assertThrows(StatusRuntimeException.class, () -> search(running, mailbox)));
        Thread.startVirtualThread(caller.wrap(left));
        blobs.awaitHeld();
        caller.cancel(null);
        var _ = left.get(); // cancelled, or refused if the scan has noticed that first
        eventually(() -> !blobs.isHolding.get());
    }

    private static UidSet search(RunningService running, long mailbox) {
        var request =
                SearchRequest.newBuilder()
                        .setAccountId(running.account)
                        .setMailboxId(mailbox)
                        .setCriteria(CriteriaCodec.encode(HELLO))
                        .build();
        return UidSetCodec.decode(running.messages().search(request).getUids());
    }

    /** After {@link #hold}, the next read blocks until its caller has disconnected. */
    private static final class SlowBlobs extends BlobRows {
        private final BlobStore blobs;
        private final AtomicInteger reads = new AtomicInteger();
        private final AtomicBoolean isHolding = new AtomicBoolean();
        private volatile CountDownLatch held = new CountDownLatch(0);

        SlowBlobs(BlobStore blobs) {
            this.blobs = blobs;
        }

        void hold() {
            held = new CountDownLatch(1);
            isHolding.set(true);
        }

        void awaitHeld() throws InterruptedException {
            held.await();
        }

        @Override
        public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
            blobs.putUnencrypted(blob, chunk, octets);
        }

        @Override
        public Octets getUnencrypted(BlobId blob, int chunk) {
            return blobs.getUnencrypted(blob, chunk);
        }

        @Override
        public Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> some) {
            reads.incrementAndGet();
            if (isHolding.get()) {
                held.countDown();
                eventually(() -> Context.current().isCancelled());
                isHolding.set(false);
            }
            return blobs.beginnings(account, some);
        }

        @Override
        public void delete(BlobId blob, int chunks) {
            blobs.delete(blob, chunks);
        }
    }
}
