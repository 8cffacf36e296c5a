package io.culver.node.feature.bucket.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.bucket.s3.S3Bucket;
import io.culver.storage.bucket.s3.S3Config;
import io.culver.storage.bucket.s3.S3Credentials;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.bucket.ObjectFault;
import io.culver.testkit.bucket.S3Server;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The marks are written through the real client to a server that limits writes. */
@Tag("slow")
class BucketCheckTest {
    private final Clock clock = Clock.systemUTC();
    private final Store store = MemoryStore.open();
    private final FakeS3 server = new FakeS3();
    private final Bucket bucket =
            new S3Bucket(
                    new S3Config(
                            server.endpoint(),
                            S3Server.REGION,
                            S3Server.BUCKET,
                            true,
                            new S3Credentials.Keys(
                                    () -> S3Server.ACCESS_KEY,
                                    () -> S3Server.SECRET_KEY,
                                    Optional.empty()),
                            Optional.empty()),
                    clock);
    private int pauses;

    BucketCheckTest() throws IOException {}

    @AfterEach
    void close() {
        bucket.close();
        server.close();
        store.close();
    }

    @Test
    void writesAgainAfterTooManyRequests() {
        server.setBusy(true);

        check(() -> server.setBusy(false));

        assertEquals(1, pauses);
        assertEquals(Set.of(BucketMark.ID, BucketMark.OWNER), server.objects().contents().keySet());
    }

    @Test
    void reportsAServerThatStaysBusy() {
        server.setBusy(true);

        assertEquals(BucketFault.BUSY, fault());
        assertEquals(2, pauses);
    }

    @Test
    void reportsOtherRefusalsAtOnce() {
        server.objects().set(ObjectFault.READ_ONLY, 1);

        assertEquals(BucketFault.DENIED, fault());
        assertEquals(0, pauses);
    }

    private BucketFault fault() {
        return assertThrows(BucketException.class, () -> check(() -> {})).fault();
    }

    private void check(Runnable inEachPause) {
        var random = new Random(1);
        new BucketCheck(
                        List.of(bucket),
                        new ParcelRecords(store.parcels(), random),
                        StoreCopy.of(store, clock),
                        Optional.empty(),
                        Duration.ofDays(1),
                        clock,
                        random,
                        _ -> {
                            pauses++;
                            inEachPause.run();
                        })
                .run(BucketCheck.Depth.USUAL);
    }
}
