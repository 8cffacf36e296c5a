package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micronaut.health.HealthStatus;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class VirtualThreadsIndicatorTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void isDownWhileNoVirtualThreadCanRun() throws InterruptedException {
        int carriers = Runtime.getRuntime().availableProcessors();
        var busy = new CountDownLatch(carriers);
        var isOver = new AtomicBoolean();
        for (int i = 0; i < carriers; i++) {
            Thread.startVirtualThread(() -> {
                busy.countDown();
                while (!isOver.get()) { // keeps its carrier, like a native call
                    Thread.onSpinWait();
                }
            });
        }
        try {
            busy.await();
            assertEquals(HealthStatus.DOWN, status(Duration.ofMillis(100)));
        } finally {
            isOver.set(true);
        }
        assertEquals(HealthStatus.UP, status(LONG));
    }

    private static HealthStatus status(Duration patience) {
        return new VirtualThreadsIndicator(patience).status().join();
    }
}
