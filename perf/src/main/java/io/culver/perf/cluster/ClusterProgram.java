package io.culver.perf.cluster;

import io.culver.perf.report.FigureFormat;
import io.culver.perf.report.KeptResults;
import io.culver.perf.report.Machine;
import io.culver.perf.server.Certificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code perf/cluster}: prints and keeps each row as soon as it is known. */
public final class ClusterProgram {
    private static final int USAGE_ERROR = 2;

    private ClusterProgram() {}

    /**
     * Exits with 1 if a row fails, with 2 if the options are wrong.
     *
     * @param arguments the root of the project, an empty directory, then the options
     */
    public static void main(String[] arguments) throws InterruptedException {
        List<String> given = List.of(arguments).subList(2, arguments.length);
        if (given.contains("--help")) {
            System.out.println(usage());
            return;
        }
        int status = 1;
        try {
            status = run(Path.of(arguments[0]), Path.of(arguments[1]), given) ? 0 : 1;
        } catch (IllegalArgumentException e) {
            System.err.println("perf/cluster: " + e.getMessage() + "\n" + usage());
            status = USAGE_ERROR;
        } catch (IOException | RuntimeException e) {
            System.err.println("perf/cluster: " + e);
        }
        System.exit(status); // also ends the processes of a start that failed
    }

    private static boolean run(Path home, Path directory, List<String> given)
            throws IOException, InterruptedException {
        Instant begin = Instant.now();
        ClusterOptions options = ClusterOptions.parse(given);
        var corpus = new Corpus(options.mail(), options.messages());
        String command = command(given);
        var results = new Results();
        Machine.setting(command).forEach(results::note);
        results.note(Results.MESSAGE_SIZE, FigureFormat.number(corpus.meanOctets()));
        var tables = KeptResults.of(home, command);
        KeptResults figures = tables.withExtension(".tsv");
        try (var ring = new Ring(options.replicas());
                var run =
                        new ClusterRun(
                                new Bench(options, ring, corpus, Certificate.make(directory)),
                                results,
                                begin)) {
            run.start(home, directory);
            boolean isWhole =
                    run.measure(row -> {
                        System.out.println(ResultTables.of(results, List.of(row)));
                        tables.replace(report(results));
                        figures.replace(results.text());
                    });
            System.out.println(report(results));
            tables.finish(report(results));
            figures.finish(results.text());
            return isWhole;
        }
    }

    /** Without the names of files, which mean nothing on another machine. */
    private static String command(List<String> given) {
        Map<String, String> placeholders = Map.of("--mail", "MBOX", "--checkout", "DIR");
        List<String> words = new ArrayList<>(List.of("perf/cluster"));
        given.forEach(it -> words.add(placeholders.getOrDefault(words.getLast(), it)));
        return String.join(" ", words);
    }

    private static String report(Results results) {
        return "- "
                + String.join("\n- ", results.notes())
                + "\n"
                + ResultTables.of(results, List.of(Row.values()))
                + ResultTables.encryption(results);
    }

    private static String usage() {
        var text = new StringBuilder(ClusterOptions.USAGE).append("\n\nRows:");
        for (Row row : Row.values()) {
            text.append("\n  %-14s %s".formatted(row.text(), row.title()));
        }
        return text.toString();
    }
}
