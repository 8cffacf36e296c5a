package io.culver.perf.measure;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.perf.server.Usage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Several clients that work at the same time, each as fast as it can.
 *
 * @param warmUp the time before the measured one, with the same work
 */
record Load(int clients, Duration warmUp, Duration time) {
    private static final double NANOS_IN_MILLI = 1e6;
    private static final double NANOS_IN_SECOND = 1e9;

    /** One client, used by one thread. */
    interface Client extends AutoCloseable {
        /** Does a piece of work, and returns what kind of work it was. */
        String work();

        @Override
        void close();
    }

    /** Connects a client. */
    @FunctionalInterface
    interface Connector {
        Client connect(int number);
    }

    /**
     * What the clients have done.
     *
     * @param perSecond the pieces of work that ended in the measured time, each second
     * @param millis the durations of those that began after the warm-up, by kind
     */
    record Outcome(double perSecond, Map<String, List<Double>> millis) {
        /** The durations of all kinds. */
        List<Double> all() {
            return millis.values().stream().flatMap(List::stream).toList();
        }
    }

    /** One piece of work, in the nanoseconds of this JVM. */
    record Done(String kind, long begin, long end) {}

    /**
     * Connects the clients, and lets them work.
     *
     * @throws IllegalStateException if a client fails
     */
    Outcome run(Connector connector) throws InterruptedException {
        return run(connector, () -> {});
    }

    /**
     * The same, and reports the rate. For a server that is observed, also reports the costs of one
     * piece of work.
     */
    @CanIgnoreReturnValue
    Outcome run(MailServer server, Report report, Quantity rate, Connector connector)
            throws InterruptedException {
        List<Usage> used = new ArrayList<>();
        Outcome outcome = run(connector, () -> server.usage().ifPresent(used::add));
        report.add(server.name(), rate, Samples.of(outcome.perSecond()));
        if (!used.isEmpty()) {
            Usage.Cost cost = used.getLast().since(used.getFirst());
            double pieces = outcome.perSecond() * Timing.seconds(time);
            report.add(
                    server.name(),
                    Quantity.of(rate.name() + ": processor time", Unit.MICROSECONDS),
                    Samples.of(cost.nanos() / 1e3 / pieces));
            report.add(
                    server.name(),
                    Quantity.of(rate.name() + ": the compiler's part", Unit.PERCENT),
                    Samples.of(cost.compilerPercent()));
            report.add(
                    server.name(),
                    Quantity.of(rate.name() + ": context switches", Unit.SWITCHES),
                    Samples.of(cost.switches() / pieces));
            report.add(
                    server.name(),
                    Quantity.of(rate.name() + ": syncs", Unit.SYNCS),
                    Samples.of(cost.syncs() / pieces));
        }
        return outcome;
    }

    /**
     * @param mark runs at the beginning and at the end of the measured time
     */
    private Outcome run(Connector connector, Runnable mark) throws InterruptedException {
        List<Client> connected = new ArrayList<>(clients);
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            for (int i = 0; i < clients; i++) {
                connected.add(connector.connect(i));
            }
            long from = System.nanoTime() + warmUp.toNanos();
            long to = from + time.toNanos();
            List<Future<List<Done>>> running = new ArrayList<>(clients);
            var failure = new CountDownLatch(1);
            for (Client client : connected) {
                running.add(threads.submit(() -> work(client, from, to, failure)));
            }
            for (long moment : List.of(from, to)) {
                if (failure.await(moment - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    break;
                }
                mark.run();
            }
            List<Done> done = new ArrayList<>();
            for (Future<List<Done>> one : running) {
                done.addAll(one.get());
            }
            return outcome(done, from, to);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a client failed: " + e.getCause(), e.getCause());
        } finally {
            connected.forEach(Client::close);
        }
    }

    /**
     * Works until the end, and begins at least one piece of work in the measured time. The first
     * client that fails ends the work of all, as the measurement is void.
     */
    private static List<Done> work(Client client, long from, long to, CountDownLatch failure) {
        List<Done> done = new ArrayList<>();
        long begin;
        long now = System.nanoTime();
        try {
            do {
                begin = now;
                String kind = client.work();
                now = System.nanoTime();
                done.add(new Done(kind, begin, now));
            } while ((now - to < 0 || begin - from < 0) && failure.getCount() > 0);
        } catch (RuntimeException | Error e) {
            failure.countDown();
            throw e;
        }
        return done;
    }

    static Outcome outcome(List<Done> done, long from, long to) {
        int ended = 0;
        Map<String, List<Double>> millis = new TreeMap<>();
        for (Done one : done) {
            if (one.end - from >= 0 && one.end - to < 0) {
                ended++;
            }
            if (one.begin - from >= 0) {
                millis.computeIfAbsent(one.kind, _ -> new ArrayList<>())
                        .add((one.end - one.begin) / NANOS_IN_MILLI);
            }
        }
        return new Outcome(ended / ((to - from) / NANOS_IN_SECOND), millis);
    }
}
