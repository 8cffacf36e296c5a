package io.culver.perf.scale;

import io.culver.perf.report.LinePlot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The report of a run as Markdown, with its plots beside it. */
final class ScaleReport {
    private final Path home;
    private final Map<String, String> setting;
    private final long begin = System.nanoTime();
    private final Map<ScaleCase, Findings> cases = new EnumMap<>(ScaleCase.class);

    ScaleReport(Path home, Map<String, String> setting) {
        this.home = home;
        this.setting = new LinkedHashMap<>(setting);
    }

    /** Where the last run's report stays, also if it was interrupted, and logs of failed cases. */
    static Path kept(Path home) {
        return home.resolve("perf/target/scale");
    }

    synchronized void add(Findings findings) {
        cases.put(findings.scaleCase(), findings);
        long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
        setting.put("Duration", seconds / 60 + " min " + seconds % 60 + " s");
        try {
            Path folder = Files.createDirectories(kept(home));
            Files.writeString(folder.resolve("README.md"), text());
            drawInto(folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the results", e);
        }
    }

    synchronized boolean isMet() {
        return cases.values().stream().allMatch(Findings::isMet);
    }

    /** The report for the user, and where it is kept. */
    synchronized String forTheUser() {
        return "\n%s\n%s has this report with its plots"
                .formatted(text(), kept(home).resolve("README.md"));
    }

    private void drawInto(Path folder) throws IOException {
        for (Findings findings : cases.values()) {
            for (LinePlot plot : findings.plots()) {
                Files.writeString(folder.resolve(file(findings, plot)), plot.draw());
            }
        }
    }

    private static String file(Findings findings, LinePlot plot) {
        int number = findings.plots().indexOf(plot) + 1;
        return "scale-" + findings.scaleCase().text() + (number > 1 ? "-" + number : "") + ".svg";
    }

    private String text() {
        var text = new StringBuilder();
        setting.forEach((key, value) -> text.append("- **%s**: %s\n".formatted(key, value)));
        text.append("\n| Case | What happens | Verdict |\n| --- | --- | --- |\n");
        cases.forEach((one, findings) ->
                text.append(
                        "| `%s` | %s | %s |\n"
                                .formatted(one.text(), one.title(), findings.verdict())));
        cases.forEach((one, findings) -> {
            text.append(
                    "\n**`%s`**: %s\n\n%s".formatted(one.text(), one.title(), findings.table()));
            for (LinePlot plot : findings.plots()) {
                text.append("\n![%s](%s)\n".formatted(plot.title(), file(findings, plot)));
            }
        });
        return text.toString();
    }
}
