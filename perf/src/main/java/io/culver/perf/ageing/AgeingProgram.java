package io.culver.perf.ageing;

import io.culver.perf.ageing.cassandra.AgedNode;
import io.culver.perf.ageing.cassandra.PlantedMail;
import io.culver.perf.ageing.cassandra.PlantedQueues;
import io.culver.perf.report.KeptResults;
import io.culver.perf.report.Machine;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.WholeCulver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code perf/ageing}. */
public final class AgeingProgram {
    /** In this order, as the last one damages the ring. */
    private static final List<String> PARTS =
            List.of("years", "indexes", "deletion", "disks", "queues", "range");

    /** For the proof: the server runs from this JVM's jars. */
    static final String OWN_JARS = "--own-jars";

    private AgeingProgram() {}

    /**
     * Exits with 1 if a figure is above its bound, with 2 if the options are wrong.
     *
     * @param arguments the root of the project, an empty directory, then the options
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path home = Path.of(arguments[0]);
        Path directory = Path.of(arguments[1]);
        List<String> words = new ArrayList<>(List.of(arguments).subList(2, arguments.length));
        String command =
                ("perf/ageing " + String.join(" ", words))
                        .strip()
                        .replaceFirst("(--checkout) \\S+", "$1 DIR");
        boolean isSmall = words.remove("--small");
        CulverBuild build = takeBuild(words, home);
        if (!PARTS.containsAll(words)) {
            System.err.println(
                    "Usage: perf/ageing [--small] [--checkout DIR] [PART...], with these parts: "
                            + String.join(" ", PARTS));
            System.exit(2);
        }
        if (!JumpingClock.isLoaded()) {
            System.exit(JumpingClock.run(AgeingProgram.class, List.of(arguments), directory));
        }
        var figures = new Figures();
        Machine.setting(command).forEach(figures::note);
        try (var cassandra = new AgedNode()) {
            var lab = new Lab(build, directory, cassandra, new JumpingClock(), figures, isSmall);
            for (String part : PARTS) {
                if (words.isEmpty() || words.contains(part)) {
                    run(part, lab);
                }
            }
        }
        KeptResults.of(home, command).withExtension(".tsv").finish(figures.text());
        System.exit(figures.hasFailed() ? 1 : 0);
    }

    /** Leaves an option in the list if it names no checkout. */
    private static CulverBuild takeBuild(List<String> words, Path home) {
        int at = words.indexOf("--checkout");
        if (at >= 0
                && at + 1 < words.size()
                && Files.isExecutable(Path.of(words.get(at + 1), "culver"))) {
            words.remove(at);
            return CulverBuild.of(Path.of(words.remove(at)).toAbsolutePath());
        }
        return words.remove(OWN_JARS) ? CulverBuild.ofClassPath() : CulverBuild.of(home);
    }

    private static void run(String part, Lab lab) throws InterruptedException {
        long begin = System.nanoTime();
        try {
            switch (part) {
                case "years" -> Years.run(lab);
                case "indexes" -> Indexes.run(lab);
                case "deletion" -> LargeDeletion.run(lab);
                case "disks" -> disks(lab);
                case "queues" -> queues(lab);
                default -> LostRange.run(lab);
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            e.printStackTrace();
            lab.figures().fail(part + ": " + String.valueOf(e).lines().findFirst().orElseThrow());
        }
        lab.figures()
                .note(
                        "Seconds of " + part,
                        Long.toString(Duration.ofNanos(System.nanoTime() - begin).toSeconds()));
    }

    private static void disks(Lab lab) throws IOException, InterruptedException {
        try (WholeCulver server = lab.server(Lab.KEYSPACE)) {
            server.start(); // creates the tables
        }
        var mail = new PlantedMail(lab.cassandra(), lab.clock()::jump);
        Map<String, String> own = mail.compactionIn(Lab.KEYSPACE);
        add(lab, "-208-gib", mail.run(own, 26), 2);
        if (!lab.isSmall()) {
            add(lab, "-416-gib", mail.run(own, 52), 2);
            add(
                    lab,
                    "-104-gib",
                    mail.run(own, 13),
                    2.5); // the worst size: just above the last level's beginning
            add(
                    lab,
                    "-leveled",
                    mail.run(
                            Map.of("class", "LeveledCompactionStrategy", "sstable_size_in_mb", "1"),
                            26),
                    2);
        }
    }

    private static void add(Lab lab, String suffix, PlantedMail.Factors seen, double bound) {
        lab.figures().atMost("peak" + suffix, seen.peak(), bound);
        lab.figures().add("rewrites" + suffix, seen.writes());
    }

    private static void queues(Lab lab) throws IOException {
        try (var queues = new PlantedQueues(lab.cassandra(), Lab.KEYSPACE)) {
            queues.plant(lab.size(2, 32));
            long first = queues.pass();
            lab.figures().add("warnings-first-pass", (double) first);
            if (first == 0) {
                lab.figures().fail("Cassandra has not warned of the planted tombstones");
            }
            lab.figures().atMost("warnings-next-pass", (double) queues.pass(), 0);
            lab.figures().atMost("warnings-in-use", (double) queues.churn(), 0);
        }
    }
}
