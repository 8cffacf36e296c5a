package io.culver.perf.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** Formats a run as Markdown: its setting, the table of figures, the remarks. */
public final class MarkdownTable {
    private final String ours;

    /**
     * @param ours the server that is compared with the targets and with all other servers
     */
    public MarkdownTable(String ours) {
        this.ours = ours;
    }

    public String write(Map<String, String> setting, Report report) {
        var text = new StringBuilder();
        setting.forEach((key, value) -> row(text, List.of("- **" + key + "**: " + value), "", ""));
        text.append('\n');
        List<String> head = new ArrayList<>(List.of("Measure", "Target", ours, "Reached"));
        report.othersThan(ours).forEach(peer -> head.addAll(List.of(peer, ours + " is")));
        row(text, head, "| ", " |");
        row(text, head.stream().map(_ -> "---").toList(), "| ", " |");
        for (Quantity quantity : report.quantities()) {
            row(text, cells(quantity, report), "| ", " |");
        }
        if (!report.remarks().isEmpty()) {
            text.append('\n');
            report.remarks().forEach(remark -> row(text, List.of("- " + remark), "", ""));
        }
        return text.toString();
    }

    private List<String> cells(Quantity quantity, Report report) {
        Optional<Samples> measured = report.samples(quantity, ours);
        List<String> cells = new ArrayList<>();
        cells.add(quantity.name());
        cells.add(
                quantity.targets().stream()
                        .map(target -> FigureFormat.of(target, quantity.unit()))
                        .collect(Collectors.joining(", ")));
        cells.add(figure(measured, quantity));
        cells.add(measured.map(samples -> verdicts(quantity, samples, report)).orElse(""));
        for (String peer : report.othersThan(ours)) {
            cells.add(figure(report.samples(quantity, peer), quantity));
            cells.add(
                    report.timesBetter(quantity, ours, peer).map(FigureFormat::ofRatio).orElse(""));
        }
        return cells;
    }

    private static String figure(Optional<Samples> measured, Quantity quantity) {
        return measured.map(samples -> FigureFormat.of(samples, quantity)).orElse("–");
    }

    /** Says for each target whether it is reached, in their order. */
    private String verdicts(Quantity quantity, Samples samples, Report report) {
        OptionalDouble timesBest = report.timesBest(quantity, ours);
        return quantity.targets().stream()
                .map(target ->
                        target.isReached(
                                samples.median(),
                                timesBest,
                                peer ->
                                        report.timesBetter(quantity, ours, peer)
                                                .map(Samples::median)))
                .map(verdict -> verdict.map(reached -> reached ? "yes" : "**no**").orElse("–"))
                .collect(Collectors.joining(", "));
    }

    private static void row(StringBuilder text, List<String> cells, String start, String end) {
        text.append(start).append(String.join(" | ", cells)).append(end).append('\n');
    }
}
