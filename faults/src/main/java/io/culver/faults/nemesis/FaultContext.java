package io.culver.faults.nemesis;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * What an injection works with: the cluster, the fault's duration, randomness, and the load.
 *
 * @param length how long a process stays paused, disconnected or dead
 */
record FaultContext(StormCluster cluster, Duration length, RandomGenerator random, Load load) {

    <T> T any(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    /** Waits for the duration of the fault. */
    void sleep() throws InterruptedException {
        sleep(length);
    }

    static void sleep(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    /** Repeats a step for the duration of the fault. */
    void repeat(Step step) throws IOException, InterruptedException {
        long end = System.nanoTime() + length.toNanos();
        do {
            step.take();
        } while (System.nanoTime() < end);
    }

    /** One repetition. */
    interface Step {
        void take() throws IOException, InterruptedException;
    }
}
