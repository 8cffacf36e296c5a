package io.culver.perf.remote;

import io.culver.perf.day.Command;
import io.culver.perf.day.Deliveries;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Incident;
import io.culver.perf.day.Times;
import io.culver.perf.report.LinePlot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The report of all parts of a run, in Markdown with plots. */
final class LoadReport {
    private final List<PartResult> parts;
    private final int limit;
    private final Figures figures;
    private final Deliveries deliveries;
    private final NavigableMap<Long, PartResult.Step> steps = new TreeMap<>();

    /** The limit is for the 99th percentile of all planned commands, in milliseconds. */
    LoadReport(List<PartResult> parts, int limit) {
        this.limit = limit;
        this.parts = List.copyOf(parts);
        this.figures =
                parts.stream().map(PartResult::figures).reduce(Figures.NONE, Figures::beside);
        this.deliveries =
                parts.stream()
                        .map(PartResult::deliveries)
                        .reduce(Deliveries.NONE, Deliveries::plus);
        parts.forEach(part ->
                part.steps()
                        .forEach(step -> steps.merge(step.begin(), step, PartResult.Step::plus)));
    }

    boolean hasPassed() {
        return figures.failures() == 0 && deliveries.areComplete() && p99() <= limit;
    }

    boolean hasLostMail() {
        return deliveries.missing() > 0;
    }

    double p99() {
        return figures.all().percentile(99);
    }

    String text() {
        try (var text = new Formatter(Locale.ROOT)) {
            text.format("# Load test: %s\n\n", hasPassed() ? "passed" : "FAILED");
            text.format("- **Load**: %s\n", parts.getFirst().setting());
            text.format("- **Start**: %s\n", Instant.ofEpochSecond(steps.firstKey()));
            text.format("- **Served**: %,.1f commands a second\n", served());
            text.format(
                    "- **99th percentile**: %,.1f ms, %s the limit of %,d ms\n",
                    p99(), p99() <= limit ? "within" : "ABOVE", limit);
            text.format(
                    "- **Deliveries**: %,d acknowledged; %,d missing, %,d never announced to a phone, %,d could not be checked\n",
                    deliveries.acknowledged(),
                    deliveries.missing(),
                    deliveries.unnoticed(),
                    deliveries.unchecked());
            if (parts.size() > 1) {
                text.format("- **All parts were timed together for**: %,d s\n", secondsTogether());
            }
            parts.forEach(part ->
                    text.format(
                            "- **The clients of part %s used**: %s\n",
                            part.part(), part.machine()));
            writeTimes(text);
            writeIncidents(text);
            return text.toString();
        }
    }

    /** Leaves out commands that ended after the timed load, or any rate would seem to be served. */
    private double served() {
        long commands = steps.values().stream().mapToLong(it -> it.commands().count()).sum();
        return commands * 1e9 / figures.length().toNanos();
    }

    private long secondsTogether() {
        long from =
                parts.stream().mapToLong(it -> it.steps().getFirst().begin()).max().orElseThrow();
        long to =
                parts.stream()
                        .map(it -> it.steps().getLast())
                        .mapToLong(it -> it.begin() + it.seconds())
                        .min()
                        .orElseThrow();
        return Math.max(0, to - from);
    }

    private void writeTimes(Formatter text) {
        text.format(
                "\n| %-22s |     Count |    p50 ms |    p90 ms |    p99 ms |  p99.9 ms |    Max ms |\n",
                "Command");
        text.format("|%s|%s\n", "-".repeat(24), "----------:|".repeat(6));
        for (Command command : Command.values()) {
            writeRow(text, command.label(), figures.of(command));
        }
        writeRow(text, "All planned commands", figures.all());
    }

    private static void writeRow(Formatter text, String label, Times times) {
        if (times.count() > 0) {
            text.format(
                    "| %-22s | %,9d | %,9.1f | %,9.1f | %,9.1f | %,9.1f | %,9.1f |\n",
                    label,
                    times.count(),
                    times.percentile(50),
                    times.percentile(90),
                    times.percentile(99),
                    times.percentile(99.9),
                    times.max());
        }
    }

    private void writeIncidents(Formatter text) {
        if (figures.incidents().isEmpty()) {
            return;
        }
        text.format("\n| Incident | Count | Text |\n|---|--:|---|\n");
        for (Incident.Kind kind : Incident.Kind.values()) {
            figures.texts(kind)
                    .forEach((words, count) ->
                            text.format(
                                    "| %s | %,d | %s |\n", kind, count, words.replace("|", "\\|")));
        }
    }

    /** Writes the report and its plots, and returns the report's file. */
    Path write(Path directory) throws IOException {
        var rates = new LinePlot("Commands a second", "seconds");
        var times = new LinePlot("Milliseconds of all commands", "seconds");
        var notices =
                new LinePlot("Milliseconds from a delivery until the phone's notice", "seconds");
        steps.forEach((begin, step) -> {
            double at = (double) (begin - steps.firstKey() + step.seconds());
            rates.add("served", at, (double) step.commands().count() / step.seconds());
            rates.add("failed", at, (double) step.failures() / step.seconds());
            plot(times, at, step.commands());
            plot(notices, at, step.notices());
        });
        Files.createDirectories(directory);
        String images =
                image(directory, "rates.svg", rates)
                        + image(directory, "times.svg", times)
                        + image(directory, "notices.svg", notices);
        return Files.writeString(directory.resolve("report.md"), text() + images);
    }

    private static void plot(LinePlot plot, double at, Times times) {
        if (times.count() > 0) {
            plot.add("p50", at, times.percentile(50));
            plot.add("p99", at, times.percentile(99));
            plot.add("max", at, times.max());
        }
    }

    private static String image(Path directory, String name, LinePlot plot) throws IOException {
        Files.writeString(directory.resolve(name), plot.draw());
        return "\n![" + plot.title() + "](" + name + ")\n";
    }
}
