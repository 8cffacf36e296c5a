package io.culver.perf.cluster;

import io.culver.perf.report.FigureFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Results in Markdown. A ratio is the first server's figure divided by that of its own line. */
final class ResultTables {
    private static final List<String> TIMES =
            List.of(
                    Figures.FRONT_END,
                    Figures.MAILBOX,
                    Figures.SEARCH,
                    Figures.CASSANDRA,
                    Figures.ALL,
                    Figures.LEAST,
                    Figures.MOST,
                    Figures.ELAPSED);
    private static final List<String> COUNTS =
            List.of(
                    Figures.READS,
                    Figures.SERIAL,
                    Figures.WRITES,
                    Figures.CONDITIONAL,
                    Figures.ROWS,
                    Figures.CALLS,
                    Figures.HASHES,
                    Figures.LOADS,
                    Figures.REQUESTS,
                    Figures.SENT,
                    Figures.RECEIVED,
                    Figures.DISK);

    private final List<String> disks = new ArrayList<>();
    private final List<String> times = new ArrayList<>();
    private final List<String> counts = new ArrayList<>();

    private ResultTables() {}

    static String of(Results results, List<Row> rows) {
        var tables = new ResultTables();
        for (Row row : rows) {
            if (row.isDisk()) {
                tables.addDisk(row, results.of(row));
            } else {
                tables.addWork(row, results.of(row));
            }
        }
        return table("Cassandra's disk", "octets | ratio", tables.disks)
                + table(
                        "Processor time, ms",
                        String.join(" | ", TIMES) + " | ratio | compilers | settled",
                        tables.times)
                + table("Counts and octets", String.join(" | ", COUNTS), tables.counts);
    }

    /** Empty unless an encrypted store was measured beside a plain one. */
    static String encryption(Results results) {
        List<String> lines = new ArrayList<>();
        for (Row row : Row.values()) {
            Figures plain = results.of(row).get(Results.OURS);
            Figures encrypted = results.of(row).get(Results.ENCRYPTED);
            if (!row.isDisk() && plain != null && encrypted != null) {
                double ratio = encrypted.of(Figures.ALL) / plain.of(Figures.ALL);
                lines.add(
                        line(
                                row.title(),
                                Results.ENCRYPTED,
                                String.format(Locale.ROOT, "%.2f", ratio),
                                plain.isSettled() && encrypted.isSettled() ? "yes" : "no"));
            }
        }
        return table("Processor time", "encrypted ÷ plain | both settled", lines);
    }

    private void addDisk(Row row, Map<String, Figures> servers) {
        Set<String> grown = new TreeSet<>();
        for (Figures it : servers.values()) {
            it.values().keySet().stream()
                    .filter(name -> Math.abs(it.of(name)) >= 1)
                    .forEach(grown::add);
        }
        for (String name : grown) {
            servers.forEach((server, it) ->
                    disks.add(
                            line(
                                    row.title() + ": " + name,
                                    server,
                                    number(it.of(name)),
                                    ratio(servers, server, name))));
        }
    }

    private void addWork(Row row, Map<String, Figures> servers) {
        servers.forEach((server, it) -> {
            times.add(
                    line(
                            row.title(),
                            server,
                            cells(it, TIMES),
                            ratio(servers, server, Figures.ALL),
                            Math.round(100 * it.compilerShare()) + " %",
                            it.isSettled() ? "yes" : "no"));
            counts.add(line(row.title(), server, cells(it, COUNTS)));
        });
    }

    private static String ratio(Map<String, Figures> servers, String server, String figure) {
        var first = servers.entrySet().iterator().next();
        double own = servers.getOrDefault(server, Figures.NONE).of(figure);
        return first.getKey().equals(server) || own <= 0
                ? ""
                : number(first.getValue().of(figure) / own);
    }

    private static String cells(Figures figures, List<String> names) {
        return names.stream()
                .map(it -> figures.has(it) ? number(figures.of(it)) : "")
                .collect(Collectors.joining(" | "));
    }

    private static String number(double value) {
        if (Math.abs(value) < 0.005) {
            return "0";
        }
        return Math.abs(value) < 1
                ? String.format(Locale.ROOT, "%.2f", value)
                : FigureFormat.number(value);
    }

    private static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String table(String title, String columns, List<String> lines) {
        String rule = "|---|---|" + "--:|".repeat(columns.split("\\|", -1).length) + "\n";
        return lines.isEmpty()
                ? ""
                : "\n" + line(title, "server", columns) + rule + String.join("", lines);
    }
}
