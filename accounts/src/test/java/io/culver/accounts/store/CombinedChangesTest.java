package io.culver.accounts.store;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CombinedChangesTest {
    @Test
    void changesThatWaitShareTheNextWriteAndItsFailure() throws InterruptedException {
        var gate = new Semaphore(0);
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        var failed = new AtomicInteger();
        var changes =
                new CombinedChanges<String, Integer>((_, all) -> {
                    gate.acquireUninterruptibly();
                    sizes.add(all.size());
                    if (all.size() > 1) {
                        throw new IllegalStateException("the store fails");
                    }
                });
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            threads.add(
                    Thread.ofVirtual()
                            .uncaughtExceptionHandler((_, _) -> failed.incrementAndGet())
                            .start(() -> changes.write("row", 1)));
            eventually(() -> threads.getLast().getState() == Thread.State.WAITING);
        }

        gate.release(10);
        for (Thread it : threads) {
            it.join();
        }

        assertEquals(List.of(1, 9), sizes);
        assertEquals(9, failed.get());
    }
}
