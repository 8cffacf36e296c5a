package io.culver.perf.day;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** The pauses of a client between attempts: random, and doubled after each. Not thread-safe. */
final class Backoff {
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(8);

    private long millis = FIRST.toMillis();

    void pause() throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextLong(millis / 2, millis));
        millis = Math.min(2 * millis, LONGEST.toMillis());
    }

    void reset() {
        millis = FIRST.toMillis();
    }
}
