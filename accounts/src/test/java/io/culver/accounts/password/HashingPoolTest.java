package io.culver.accounts.password;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.RepeatedTest;

/**
 * Logins are checked in the order of their positions. If the queue is full, those with the highest
 * positions are refused.
 */
class HashingPoolTest {
    private static final int QUEUE = 4;

    private final List<Integer> checked = new CopyOnWriteArrayList<>();
    private final List<Integer> refused = new CopyOnWriteArrayList<>();
    private final List<Thread> logins = new ArrayList<>();

    private void logIn(HashingPool pool, int position) {
        logins.add(
                Thread.startVirtualThread(() -> {
                    try {
                        pool.run(position, () -> checked.add(position));
                    } catch (MailException busy) {
                        assertEquals(MailError.UNAVAILABLE, busy.error());
                        refused.add(position);
                    }
                }));
    }

    @RepeatedTest(100) // the logins race each other
    void checksKnownDevicesFirstInAFlood() throws InterruptedException {
        try (var pool = new HashingPool(1, new Semaphore(1), QUEUE, Duration.ofMinutes(1))) {
            var isRunning = new CountDownLatch(1);
            var mayEnd = new CountDownLatch(1);
            logins.add(
                    Thread.startVirtualThread(() -> {
                        pool.run(
                                0,
                                () -> {
                                    isRunning.countDown();
                                    mayEnd.await();
                                    return true;
                                });
                    }));
            isRunning.await();
            for (int position : List.of(9, 8, 7, 6)) {
                logIn(pool, position);
            }
            eventually(() -> pool.waiting() == QUEUE);
            logIn(pool, 0);
            logIn(pool, 1);
            logIn(pool, 10);
            eventually(() -> refused.size() == 3);
            mayEnd.countDown();
            for (Thread login : logins) {
                login.join();
            }
        }
        assertEquals(List.of(0, 1, 6, 7), checked);
        assertEquals(List.of(8, 9, 10), refused.stream().sorted().toList());
    }
}
