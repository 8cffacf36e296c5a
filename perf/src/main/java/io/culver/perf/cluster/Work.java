package io.culver.perf.cluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Clients that repeat a unit of work, round by round. Closing it ends their connections. */
final class Work implements AutoCloseable {
    private final int clients;
    private final Unit unit;
    private final AtomicInteger next = new AtomicInteger();
    private int inRound = Integer.MAX_VALUE;
    private int supply = Integer.MAX_VALUE;
    private Step before = () -> {};
    private int items = 1;
    private int warmUp;
    private int cycle = Integer.MAX_VALUE;
    private List<Closeable> connections = List.of();

    interface Unit {
        /** Does the work once. The number counts the units of all clients and rounds from 0. */
        void run(int client, int number) throws IOException;
    }

    interface Step {
        void run() throws IOException, InterruptedException;
    }

    Work(int clients, Unit unit) {
        this.clients = clients;
        this.unit = unit;
    }

    /** Runs a unit {@code count} times. */
    static void repeat(int clients, int count, Unit unit) throws IOException, InterruptedException {
        new Work(clients, unit).inRoundsOf(count).round(Duration.ofDays(1));
    }

    /** Ends each round after this many units at the latest. */
    Work inRoundsOf(int units) {
        inRound = units;
        return this;
    }

    /** For units that use something up, such as messages that were never read. */
    Work limitedTo(int units) {
        supply = units;
        return this;
    }

    /** For units whose costs are shown for each of their items. */
    Work ofItems(int count) {
        items = count;
        return this;
    }

    int items() {
        return items;
    }

    /** For work that gets cheaper after this many units, however calm the compilers are before. */
    Work warmAfter(int units) {
        warmUp = units;
        return this;
    }

    /**
     * For a supply that is too small for a warm-up. That repeats the first units, so that the later
     * ones are unused when it ends. Each of its rounds may use all of the first units.
     */
    Work warmingUpWithFirst(int units) {
        cycle = units;
        return this;
    }

    void endWarmUp() {
        if (cycle != Integer.MAX_VALUE) {
            next.set(cycle);
            cycle = Integer.MAX_VALUE;
        }
    }

    boolean isWarm() {
        return next.get() >= warmUp;
    }

    /** Adds a step before each round that is not measured. */
    Work after(Step step) {
        before = step;
        return this;
    }

    Work closing(List<Closeable> used) {
        connections = List.copyOf(used);
        return this;
    }

    /** Whether the supply is enough for this many further rounds. */
    boolean lastsFor(int rounds) {
        return supply == Integer.MAX_VALUE || next.get() + (long) rounds * inRound <= supply;
    }

    void prepareRound() throws IOException, InterruptedException {
        before.run();
    }

    /** Begins units until the time is over or the round is full, and returns their number. */
    @CanIgnoreReturnValue
    int round(Duration time) throws IOException, InterruptedException {
        int first = next.get();
        var left = new AtomicInteger(cycle == Integer.MAX_VALUE ? inRound : cycle);
        long end = System.nanoTime() + time.toNanos();
        try (var threads = Executors.newFixedThreadPool(clients)) {
            var running =
                    IntStream.range(0, clients)
                            .mapToObj(client -> threads.submit(() -> serve(client, left, end)))
                            .toList();
            for (Future<?> client : running) {
                client.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        }
        return next.get() - first;
    }

    private void serve(int client, AtomicInteger left, long end) {
        try {
            while (System.nanoTime() - end < 0 && left.getAndDecrement() > 0) {
                unit.run(client, next.getAndIncrement() % cycle);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable connection : connections) {
            connection.close();
        }
    }
}
