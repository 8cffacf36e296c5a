package io.culver.node.feature.bucket.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.bucket.UsualTimes;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.runtime.Parallel;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.bucket.BucketPolicy;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Hedged reads from two buckets, of which the first is late. */
@Tag("slow")
@Timeout(120)
class BucketReadsTest {
    private static final Optional<Octets> MAIL = Optional.of(Octets.wrap(new byte[] {1}));

    private final HeldBucket first = new HeldBucket("first", new LinkedBlockingQueue<>());
    private final HeldBucket second = new HeldBucket("second", new LinkedBlockingQueue<>());
    private final ManualClock clock = new ManualClock();
    private final ObjectEnvironment node =
            ObjectEnvironment.of(
                    new ObjectsConfig(
                            List.of(first, second),
                            SealingKeys.none(),
                            UsualTimes.OF_OBJECTS,
                            true,
                            true,
                            DataSize.ofMebibytes(64),
                            Optional.empty()),
                    MemoryStore.open(),
                    clock,
                    new SplittableRandom(1),
                    clock::advance,
                    Parallel.NEW_THREADS,
                    new SimpleMeterRegistry());
    private final BucketReads reads =
            new BucketReads(node.buckets(), node.watch(), 64 << 20, Parallel.NEW_THREADS);

    @Test
    void theOtherBucketAnswersForALateOneAndIsFirstAfterAFewWins() throws InterruptedException {
        for (int win = 0; win < ObjectLimits.FAILED_READS; win++) {
            Future<Optional<Octets>> read = beginRead();
            Request late = first.requests.take();
            second.requests.take().answer.complete(MAIL);
            assertEquals(MAIL, Parallel.await(read));
            late.thread.join();
        }
        assertEquals(List.of("first"), node.watch().slow());
    }

    @Test
    void theLateBucketCanStillWin() throws InterruptedException {
        Future<Optional<Octets>> read = beginRead();
        Request hedge = second.requests.take();

        first.requests.take().answer.complete(MAIL);

        assertEquals(MAIL, Parallel.await(read));
        hedge.thread.join();
    }

    @Test
    void theOtherBucketIsAwaitedIfTheLateOneFails() throws InterruptedException {
        Future<Optional<Octets>> read = beginRead();
        Request hedge = second.requests.take();

        first.requests.take().fail();
        hedge.answer.complete(MAIL);

        assertEquals(MAIL, Parallel.await(read));
    }

    /** The bucket that has failed may have the object, so it must not count as lost. */
    @Test
    void isUnavailableIfOneBucketLacksTheObjectAndTheOtherFails() throws InterruptedException {
        Future<Optional<Octets>> read = beginRead();

        second.requests.take().fail();
        first.requests.take().answer.complete(Optional.empty());

        var refusal = assertThrows(MailException.class, () -> Parallel.await(read));
        assertEquals(MailError.UNAVAILABLE, refusal.error());
    }

    private Future<Optional<Octets>> beginRead() {
        return Parallel.begin(
                Parallel.NEW_THREADS,
                () -> reads.read(new Extent("parcel", 0, 1), BucketReads.FASTEST));
    }

    private record Request(Thread thread, CompletableFuture<Optional<Octets>> answer) {
        void fail() throws InterruptedException {
            answer.completeExceptionally(new IllegalStateException("away"));
            thread.join();
        }
    }

    /** A read waits until the test answers it, or its thread is interrupted. */
    private record HeldBucket(String name, BlockingQueue<Request> requests) implements Bucket {
        @Override
        public Optional<Download> get(String object, long offset, int length) {
            var request = new Request(Thread.currentThread(), new CompletableFuture<>());
            requests.add(request);
            try {
                return request.answer
                        .get()
                        .map(it -> new Download(it, Instant.EPOCH, Instant.EPOCH, false));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new BucketException(this, BucketFault.AWAY);
            } catch (ExecutionException _) {
                throw new BucketException(this, BucketFault.AWAY);
            }
        }

        @Override
        public void put(String object, List<Octets> pieces) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void list(String prefix, Consumer<Listed> visitor) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(String object) {
            throw new UnsupportedOperationException();
        }

        @Override
        public BucketPolicy policy() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
