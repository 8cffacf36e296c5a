package io.culver.node.admin.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A store that has lost some of its nodes is available, and one that never answers is not. */
class StoreProbeTest {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger reads = new AtomicInteger();

    @AfterEach
    void stop() {
        threads.close();
    }

    @Test
    void oneAnswerIsEnough() {
        assertTrue(
                isAvailable(_ -> {
                    if (reads.incrementAndGet() != 3) {
                        fail();
                    }
                }));
    }

    @Test
    void doesNotWaitForNodesThatHang() {
        var end = new CountDownLatch(1);
        assertTrue(
                isAvailable(_ -> {
                    if (reads.incrementAndGet() != 3) {
                        await(end);
                    }
                }));
        end.countDown();
    }

    @Test
    void isUnavailableIfAllReadsFail() {
        assertFalse(isAvailable(_ -> fail()));
    }

    private boolean isAvailable(Consumer<LoginName> store) {
        return new StoreProbe(store, threads).getAsBoolean();
    }

    private static void fail() {
        throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
    }

    private static void await(CountDownLatch end) {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
