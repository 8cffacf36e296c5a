package io.culver.perf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/**
 * Waits until the processors are idle, so that what one server does after a measure, such as
 * indexing, does not slow down the next one.
 */
final class QuietMachine {
    private static final Path STATISTICS = Path.of("/proc/stat");
    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final Duration ENOUGH = Duration.ofSeconds(10);
    private static final double BUSY = 0.1;

    /**
     * Times of all processors since the system's start.
     *
     * @param idle without work, also while waiting for a disk
     */
    private record Ticks(long all, long idle) {
        static Ticks now() throws IOException {
            return parse(Files.readAllLines(STATISTICS).getFirst());
        }

        /** {@code cpu user nice system idle iowait irq softirq steal guest guest_nice} */
        static Ticks parse(String line) {
            long[] times =
                    Arrays.stream(line.split(" +", -1))
                            .skip(1)
                            .mapToLong(Long::parseLong)
                            .toArray();
            // user already contains guest
            long all = Arrays.stream(times).limit(8).sum();
            return new Ticks(all, times[3] + times[4]);
        }

        double busyUntil(Ticks later) {
            long passed = Math.max(1, later.all - all);
            return 1 - (double) (later.idle - idle) / passed;
        }
    }

    private QuietMachine() {}

    /** Waits for {@link #ENOUGH} at most, as others may use the machine. */
    static void await() throws IOException, InterruptedException {
        await(ENOUGH);
    }

    static void await(Duration most) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Ticks before = Ticks.now();
        double busy = 1;
        while (busy > BUSY && System.nanoTime() - begin < most.toNanos()) {
            Thread.sleep(PERIOD);
            Ticks now = Ticks.now();
            busy = before.busyUntil(now);
            before = now;
        }
    }
}
