package io.culver.perf.cluster;

import io.culver.perf.report.Samples;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures one row. The servers take turns, in the opposite order in every second round. */
final class Rounds implements AutoCloseable {
    /** For what a server does after its response, such as a checkpoint or a login's history. */
    private static final Duration AFTERMATH = Duration.ofMillis(150);

    private static final Duration IDLING = Duration.ofMillis(400);

    /** The compilers work in bursts, so one calm round proves nothing. */
    private static final int SETTLED_ROUNDS = 4;

    private static final double BUSY_CORES = 0.3;

    private static final Duration UNTIL_REST = Duration.ofMinutes(30);

    private final int measured;
    private final Ring ring;
    private final Duration length;
    private final List<Entrant> entrants = new ArrayList<>();

    private record Entrant(
            Subject subject, Work work, List<Figures> idleCores, List<Figures> rounds) {}

    Rounds(Bench bench) {
        measured = bench.options().rounds();
        ring = bench.ring();
        length = Duration.ofMillis(bench.options().isQuick() ? 500 : 2_000);
    }

    void add(Subject subject, Work work) {
        entrants.add(new Entrant(subject, work, new ArrayList<>(), new ArrayList<>()));
    }

    /**
     * Returns the costs of a unit, by server.
     *
     * @param end the warm-up is cut short so that the measured rounds end at about this time
     */
    Map<String, Figures> measure(Instant end) throws IOException, InterruptedException {
        warmUp(end);
        entrants.forEach(it -> it.work.endWarmUp());
        for (int i = 0; i < measured; i++) {
            idle();
        }
        for (int i = 0; i < measured; i++) {
            for (Entrant it : i % 2 == 0 ? entrants : entrants.reversed()) {
                it.rounds.add(round(it));
            }
        }
        Map<String, Figures> costs = new LinkedHashMap<>();
        for (Entrant it : entrants) {
            Samples all = Figures.samples(it.rounds, Figures.ALL);
            costs.put(
                    it.subject.name(),
                    Figures.median(it.rounds)
                            .plus(Figures.LEAST, all.min())
                            .plus(Figures.MOST, all.max()));
        }
        return costs;
    }

    /**
     * Waits for work that preparing has left, such as indexing: it would count as that of idling.
     *
     * @return how long that took
     */
    Duration awaitRest() throws IOException, InterruptedException {
        Instant begin = Instant.now();
        while (idleCores().stream().anyMatch(it -> it.of(Figures.ALL) > BUSY_CORES)) {
            if (Instant.now().isAfter(begin.plus(UNTIL_REST))) {
                throw new IOException(
                        "the servers are still busy after %s minutes without requests"
                                .formatted(UNTIL_REST.toMinutes()));
            }
            Thread.sleep(length);
        }
        return Duration.between(begin, Instant.now());
    }

    private void warmUp(Instant end) throws IOException, InterruptedException {
        Map<Subject, List<Figures>> recent = new HashMap<>();
        while (true) {
            Instant begin = Instant.now();
            boolean isSettled = true;
            boolean hasSupply = true;
            for (Entrant it : entrants) {
                List<Figures> last = recent.computeIfAbsent(it.subject, _ -> new ArrayList<>());
                last.add(round(it));
                if (last.size() > SETTLED_ROUNDS) {
                    last.removeFirst();
                }
                isSettled &=
                        last.size() == SETTLED_ROUNDS
                                && last.stream().allMatch(Figures::isSettled)
                                && it.work.isWarm();
                hasSupply &= it.work.lastsFor(1 + measured);
            }
            Duration rest = Duration.between(begin, Instant.now()).multipliedBy(1L + measured);
            boolean isEnough = isSettled || Instant.now().plus(rest).isAfter(end);
            while (!hasSupply && hasUpkeepWithin(rest)) {
                Thread.sleep(length);
            }
            if (!hasSupply || (isEnough && !hasUpkeepWithin(rest))) {
                return;
            }
        }
    }

    /** The upkeep of one server would count for all, as they share Cassandra. */
    private boolean hasUpkeepWithin(Duration time) throws IOException {
        for (Entrant it : entrants) {
            if (it.subject.hasUpkeepWithin(time)) {
                return true;
            }
        }
        return false;
    }

    private void idle() throws InterruptedException {
        List<Figures> cores = idleCores();
        for (int i = 0; i < cores.size(); i++) {
            entrants.get(i).idleCores.add(cores.get(i));
        }
    }

    private List<Figures> idleCores() throws InterruptedException {
        List<Stopwatch> watches = entrants.stream().map(this::stopwatch).toList();
        Thread.sleep(IDLING);
        return watches.stream().map(it -> it.read().cores()).toList();
    }

    /** Counters are read outside the measured time, as a page of metrics is work, too. */
    private Figures round(Entrant it) throws IOException, InterruptedException {
        it.work.prepareRound();
        Thread.sleep(AFTERMATH);
        Figures before = it.subject.counts().plus(ring.written());
        Stopwatch watch = stopwatch(it);
        int units;
        long begin = System.nanoTime();
        try {
            units = it.work.round(length);
        } catch (IOException e) {
            throw new IOException(it.subject.name() + ": " + e.getMessage(), e);
        }
        double elapsed = (System.nanoTime() - begin) / 1e6;
        Thread.sleep(AFTERMATH);
        Figures times = watch.read().beyond(Figures.median(it.idleCores));
        return it.subject
                .counts()
                .plus(ring.written())
                .minus(before)
                .plus(times)
                .plus(Figures.ELAPSED, elapsed)
                .times(1.0 / units / it.work.items());
    }

    private Stopwatch stopwatch(Entrant it) {
        Map<Long, String> processes = new HashMap<>(ring.processes());
        processes.putAll(it.subject.processes());
        return new Stopwatch(processes);
    }

    @Override
    public void close() throws IOException {
        for (Entrant it : entrants) {
            it.work.close();
        }
    }
}
