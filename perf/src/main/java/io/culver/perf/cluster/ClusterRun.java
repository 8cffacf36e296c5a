package io.culver.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Starts the servers, and measures row by row. A row that fails is noted, and the run continues.
 */
final class ClusterRun implements AutoCloseable {
    private final Bench bench;
    private final ClusterOptions options;
    private final Results results;
    private final Instant begin;
    private final List<Subject> subjects = new ArrayList<>();
    private final List<CulverSubject> culvers = new ArrayList<>();
    private Instant end;
    private boolean hasFailed;

    ClusterRun(Bench bench, Results results, Instant begin) {
        this.bench = bench;
        this.options = bench.options();
        this.results = results;
        this.begin = begin;
        this.end = begin.plus(options.time());
    }

    void start(Path home, Path directory) throws IOException, InterruptedException {
        if (options.chunkLengths().isEmpty()) {
            startCulver(Results.OURS, home, directory, OptionalInt.empty());
        }
        for (int length : options.chunkLengths()) {
            startCulver(
                    Results.OURS + ", " + length + " KiB", home, directory, OptionalInt.of(length));
        }
        if (options.hasEncrypted()) {
            CulverSite site = newSite(home, directory);
            site.encryptAtRest();
            start(Results.ENCRYPTED, site, OptionalInt.empty());
        }
        if (options.checkout().isPresent()) {
            startCulver("Culver before", options.checkout().get(), directory, OptionalInt.empty());
        }
        if (options.hasJames()) {
            announce("starting James");
            subjects.add(new JamesSubject(bench, home, directory.resolve("james")));
        }
    }

    private void startCulver(String name, Path checkout, Path directory, OptionalInt chunkLength)
            throws IOException, InterruptedException {
        start(name, newSite(checkout, directory), chunkLength);
    }

    private CulverSite newSite(Path checkout, Path directory) throws IOException {
        return new CulverSite(bench, checkout, directory.resolve("culver" + culvers.size()));
    }

    private void start(String name, CulverSite site, OptionalInt chunkLength)
            throws IOException, InterruptedException {
        announce("starting " + name);
        site.start(chunkLength);
        culvers.add(new CulverSubject(name, site, bench));
        subjects.add(culvers.getLast());
        results.note("`message_meta` of " + name, site.compression());
    }

    /** Returns whether all rows were measured. */
    boolean measure(Consumer<Row> finished) throws InterruptedException {
        boolean hasPolled = !options.hasAny(Row.LATE_POLL);
        for (Row row : options.rows()) {
            // As early as possible, but the phones' later writes would distort the smallest size.
            if (!hasPolled && row != Row.OLD_DISK) {
                for (CulverSubject it : culvers) {
                    attempt("early polls of " + it.name(), it::pollEarly);
                }
                hasPolled = true;
            }
            attempt(row.text(), row.isDisk() ? () -> measureDisk(row) : () -> measureWork(row));
            finished.accept(row);
        }
        announce("done");
        return !hasFailed;
    }

    private void measureDisk(Row row) throws IOException, InterruptedException {
        for (CulverSubject it : culvers) {
            results.add(row, it.name(), it.disk(row));
        }
    }

    private void measureWork(Row row) throws IOException, InterruptedException {
        try (var rounds = new Rounds(bench)) {
            for (Subject it : subjects) {
                if (it.has(row)) {
                    rounds.add(it, it.prepare(row));
                }
            }
            end = end.plus(rounds.awaitRest());
            rounds.measure(endOf(row)).forEach((server, costs) -> results.add(row, server, costs));
        }
    }

    /** The remaining rows share the remaining time, but for the last two, which cannot use it. */
    private Instant endOf(Row row) {
        long later =
                options.rows().stream()
                        .filter(it -> it.compareTo(row) > 0 && it.compareTo(Row.FIRST_POLL) < 0)
                        .count();
        Instant now = Instant.now();
        return now.plus(Duration.between(now, end).dividedBy(1 + later));
    }

    private void attempt(String name, Work.Step step) throws InterruptedException {
        announce(name);
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            hasFailed = true;
            results.note("Failed", name + ": " + e);
            announce(name + " failed: " + e);
        }
    }

    private void announce(String step) {
        Duration time = Duration.between(begin, Instant.now());
        System.err.printf(
                Locale.ROOT, "%d:%02d %s%n", time.toMinutes(), time.toSecondsPart(), step);
    }

    @Override
    public void close() throws IOException {
        for (Subject it : subjects) {
            it.close();
        }
    }
}
