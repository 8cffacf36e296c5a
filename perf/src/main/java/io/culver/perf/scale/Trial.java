package io.culver.perf.scale;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.perf.scale.cassandra.Keyspaces;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One run of one case: its sizes, clusters, progress and findings. */
final class Trial {
    private static final int LARGE_MACHINE = 8;

    /**
     * Processes that share few cores spend least with the first compiler and the serial collector,
     * and their processor time does not depend on how far the second compiler has got.
     */
    static final String THRIFTY = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m";

    private static final int AT_A_TIME = 8;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private final ScaleCase scaleCase;
    private final Path directory;
    private final ScaleRun.Shared shared;
    private final Findings findings;
    private final List<CulverCluster> clusters = new ArrayList<>();
    private final List<AutoCloseable> owned = new ArrayList<>();
    private final CountDownLatch restOrEnd = new CountDownLatch(1);
    private long earlierExits;

    Trial(ScaleCase scaleCase, Path directory, ScaleRun.Shared shared) {
        this.scaleCase = scaleCase;
        this.directory = directory;
        this.shared = shared;
        this.findings = new Findings(scaleCase, isLargeMachine());
    }

    /** Whether each process can have a core of its own, so that times mean something. */
    static boolean isLargeMachine() {
        return Runtime.getRuntime().availableProcessors() >= LARGE_MACHINE;
    }

    /** Runs the case, and ends all that it started. */
    void run(Consumer<Findings> results) {
        try {
            attempt(() -> scaleCase.run(this));
            if (!clusters.isEmpty()) {
                findings.none(
                        "processes that exited",
                        clusters.stream().mapToLong(CulverCluster::exits).sum() + earlierExits);
            }
            owned.reversed().forEach(it -> attempt(it::close));
            clusters.forEach(it -> attempt(() -> shared.keyspaces().drop(it.keyspace())));
            if (!findings.isMet() && Files.exists(directory)) {
                attempt(this::keepLogs);
            }
            shared.progress().end(findings);
            results.accept(findings);
        } finally {
            restOrEnd.countDown();
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private void attempt(Step step) {
        try {
            step.run();
        } catch (Exception | AssertionError e) { // the clients of the test kit throw both
            findings.fail(e);
            e.printStackTrace();
        }
    }

    private void keepLogs() throws IOException {
        Path kept = ScaleReport.kept(shared.home()).resolve(scaleCase.text());
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path log : files.filter(it -> it.toString().endsWith(".log")).toList()) {
                String name = directory.relativize(log).toString().replace('/', '-');
                Path copy = Files.createDirectories(kept).resolve(name);
                Files.copy(log, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        findings.note("logs", "`" + shared.home().relativize(kept) + "`");
    }

    void awaitRestOrEnd() throws InterruptedException {
        restOrEnd.await();
    }

    Findings findings() {
        return findings;
    }

    ScaleOptions options() {
        return shared.options();
    }

    Keyspaces keyspaces() {
        return shared.keyspaces();
    }

    /** The root of the project. */
    Path home() {
        return shared.home();
    }

    /** A file for a log, which is kept if the case fails. */
    Path log(String name) throws IOException {
        return Files.createDirectories(directory).resolve(name + ".log");
    }

    int size(int full, int quick) {
        return options().isQuick() ? quick : full;
    }

    Duration seconds(int full, int quick) {
        return Duration.ofSeconds(size(full, quick));
    }

    int accounts(int full, int quick) {
        return options().accounts().orElse(size(full, quick));
    }

    /** A cluster with a new keyspace, not started yet. It does not sweep. */
    CulverCluster cluster(CulverCluster.Size size) throws IOException {
        String number = Integer.toString(clusters.size() + 1);
        var cluster =
                new CulverCluster(
                        size,
                        directory.resolve(number),
                        shared.build(),
                        isLargeMachine() ? "" : THRIFTY,
                        shared.cassandra(),
                        "scale_" + scaleCase.text().replace('-', '_') + number);
        clusters.add(own(cluster));
        cluster.proxy().delay(options().delay());
        cluster.set("mailbox.swept-accounts-per-second", 0);
        cluster.set("warm-up", scaleCase.isTimed() && !options().isQuick());
        step("starting processes");
        return cluster;
    }

    /** Ends a cluster before the case ends. */
    void end(CulverCluster cluster) throws IOException {
        earlierExits += cluster.exits();
        cluster.close();
    }

    /** Closes this when the case ends. */
    <T extends AutoCloseable> T own(T resource) {
        owned.add(resource);
        return resource;
    }

    void step(String what) {
        shared.progress().step(scaleCase, () -> what);
    }

    /** Waits while the case goes on. */
    void pass(String what, Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        shared.progress()
                .step(
                        scaleCase,
                        () ->
                                what
                                        + ", "
                                        + Math.max(0, Math.round((end - System.nanoTime()) / 1e9))
                                        + " s");
        Thread.sleep(time);
    }

    /** Declares that the case needs little processor time from here on, so the next may begin. */
    void rest() {
        restOrEnd.countDown();
    }

    /** Waits for a condition that has no event. */
    void await(String what, Callable<Boolean> condition) throws Exception {
        step("waiting until " + what);
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > end || clusters.stream().anyMatch(it -> it.exits() > 0)) {
                throw new IOException("gave up waiting until " + what);
            }
            Thread.sleep(POLL);
        }
    }

    /** Waits until what follows earlier commands, such as checkpoints, is over. */
    @CanIgnoreReturnValue
    CqlTraffic awaitSilence(CulverCluster cluster) throws InterruptedException {
        CqlTraffic before;
        CqlTraffic after = cluster.proxy().traffic();
        do {
            before = after;
            Thread.sleep(POLL.multipliedBy(2));
            after = cluster.proxy().traffic();
        } while (!after.equals(before));
        return after;
    }

    /** Work for one of many accounts or connections. */
    interface Task {
        void run(int number) throws IOException, InterruptedException;
    }

    /** Runs a task for each number from 0, a few at a time. */
    void forEach(String what, int count, Task task) throws IOException, InterruptedException {
        var done = new AtomicInteger();
        shared.progress().step(scaleCase, () -> what + ", " + (count - done.get()) + " to go");
        ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME);
        try {
            List<Future<Integer>> begun = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                int number = i;
                begun.add(
                        threads.submit(() -> {
                            task.run(number);
                            return done.incrementAndGet();
                        }));
            }
            for (Future<Integer> one : begun) {
                one.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(what + ", after " + done + ": " + e.getCause(), e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }
}
