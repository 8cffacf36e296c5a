package io.culver.perf.scale;

import io.culver.perf.scale.cassandra.Keyspaces;
import io.culver.perf.server.CulverBuild;
import io.culver.testkit.cassandra.CassandraNode;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs cases one after the other. While one {@linkplain Trial#rest rests}, the next begins, unless
 * that one measures times.
 */
public final class ScaleRun {
    private final ScaleOptions options;
    private final Path home;
    private final Path directory;
    private final CulverBuild build;
    private final CassandraNode cassandra;

    /**
     * Prepares a run.
     *
     * @param home the root of the project
     * @param directory an empty directory
     */
    public ScaleRun(
            ScaleOptions options,
            Path home,
            Path directory,
            CulverBuild build,
            CassandraNode cassandra) {
        this.options = options;
        this.home = home;
        this.directory = directory;
        this.build = build;
        this.cassandra = cassandra;
    }

    /** What all trials of a run share. */
    record Shared(
            ScaleOptions options,
            Path home,
            CulverBuild build,
            InetSocketAddress cassandra,
            Keyspaces keyspaces,
            Progress progress) {}

    /**
     * Runs all cases, also after one has failed.
     *
     * @param results receives the findings of each case when it ends, from several threads
     */
    public void run(Consumer<Findings> results) throws InterruptedException {
        List<ScaleCase> cases = options.cases().stream().sorted().toList();
        List<Thread> begun = new ArrayList<>();
        try (var keyspaces = new Keyspaces(cassandra);
                var progress = new Progress(cases.size())) {
            var shared =
                    new Shared(options, home, build, cassandra.contactPoint(), keyspaces, progress);
            for (ScaleCase one : cases) {
                if (one.isTimed()) {
                    join(begun);
                }
                var trial = new Trial(one, directory.resolve(one.text()), shared);
                begun.add(Thread.ofPlatform().start(() -> trial.run(results)));
                trial.awaitRestOrEnd();
            }
            join(begun);
        }
    }

    private static void join(List<Thread> threads) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
