package io.culver.standalone.server;

import static io.culver.testkit.Eventually.eventually;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SpareCarriersTest {
    private volatile boolean isOver;

    /** Without further carriers, the last eight threads would never run. */
    @Test
    void threadsRunWhileOthersComputeOnAllCarriersWithoutGivingWay() {
        try (var carriers = new SpareCarriers(() -> 0)) {
            var running = new CountDownLatch(Runtime.getRuntime().availableProcessors() + 8);
            for (long i = running.getCount(); i > 0; i--) {
                Thread.startVirtualThread(() -> {
                    running.countDown();
                    while (!isOver) {
                        Thread.onSpinWait();
                    }
                });
            }
            try {
                eventually(() -> running.getCount() == 0);
            } finally {
                isOver = true;
            }
            eventually(() -> carriers.added() == 0);
        }
    }
}
