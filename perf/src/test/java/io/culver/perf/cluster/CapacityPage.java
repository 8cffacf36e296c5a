package io.culver.perf.cluster;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page Capacity as a spreadsheet: its figures follow from its formulas and a run's results. */
final class CapacityPage {
    private static final List<Double> MAILBOXES = List.of(1e5, 1e6, 1e7);
    private static final List<String> OCTETS = List.of("B", "KB", "MB", "GB", "TB", "PB");
    private static final String ALL_CORES = "";

    private final Results results;
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, String> definitions = new HashMap<>();

    /** A line of the page. Only those in the body of a table have a head. */
    private record Line(String text, List<String> head) {
        List<String> cells() {
            return Stream.of(text.substring(1, text.length() - 1).split("\\|", -1))
                    .map(String::strip)
                    .toList();
        }

        String name() {
            return cells().getFirst().replace("`", "");
        }

        boolean isIn(String table) {
            return head.indexOf(table) == 0;
        }

        boolean hasFormula() {
            return head.contains("Formula");
        }

        String formula() {
            return cells().get(1).replaceFirst(".* = ", "");
        }
    }

    CapacityPage(String page, Results results) {
        this(page, results, "");
    }

    /** The same with the file of {@code perf/ageing}. */
    CapacityPage(String page, Results results, String ageing) {
        ageing.lines()
                .filter(it -> !it.startsWith("#"))
                .map(it -> it.split("\t", 2))
                .forEach(it -> define(it[0], it[1]));
        this.results = results;
        List<String> head = List.of();
        for (String text : page.lines().toList()) {
            head = text.startsWith("|") ? head : List.of();
            var line = new Line(text, head);
            if (text.startsWith("|---")) {
                head = lines.getLast().cells();
            } else if (line.isIn("Letter")) {
                define(line.name(), line.cells().get(2));
            } else if (line.hasFormula() && line.cells().get(1).contains(" = ")) {
                define(line.cells().get(1).replaceAll("`| = .*", ""), line.formula());
            }
            lines.add(line);
        }
    }

    private void define(String name, String formula) {
        if (definitions.put(name, formula) != null) {
            throw new IllegalArgumentException(name + " is defined twice");
        }
    }

    /** The page with all figures calculated anew. */
    String text() {
        return lines.stream().map(this::calculated).collect(Collectors.joining("\n", "", "\n"));
    }

    /** The values of a table's rows for a million mailboxes. */
    Map<String, Double> column(String table) {
        Map<String, Double> values = new LinkedHashMap<>();
        lines.stream()
                .filter(it -> it.isIn(table))
                .forEach(it -> values.put(it.name(), evaluate(it.formula(), 1e6, ALL_CORES)));
        return values;
    }

    private String calculated(Line line) {
        List<String> figures = new ArrayList<>();
        if (line.hasFormula()) {
            MAILBOXES.forEach(n ->
                    figures.add(
                            like(line.cells().getLast(), evaluate(line.formula(), n, ALL_CORES))));
        } else if (line.isIn("Size")) {
            figures.add(rounded(value(line.name(), 1, ALL_CORES), 4));
        } else if (line.isIn("Figure")) {
            figures.add(rounded(value(line.name(), 1, ALL_CORES), 3));
        } else if (line.isIn("Unit of work")) {
            Figures unit = measured(Row.parse(line.name()));
            Stream.of(
                            unit.of(Figures.FRONT_END),
                            unit.of(Figures.MAILBOX),
                            unit.of(Figures.CASSANDRA))
                    .forEach(it -> figures.add(String.format(Locale.ROOT, "%.2f", it)));
            Stream.of("reads", "writes", "conditional")
                    .forEach(it -> figures.add(String.format(Locale.ROOT, "%.1f", part(unit, it))));
            figures.add(unit.isSettled() ? "yes" : "no");
        } else {
            return line.text;
        }
        figures.addAll(0, line.cells().subList(0, 2));
        return "| " + String.join(" | ", figures) + " |";
    }

    private double evaluate(String formula, double mailboxes, String part) {
        return Formula.value(formula, name -> value(name, mailboxes, part));
    }

    private double value(String name, double mailboxes, String part) {
        int dot = name.indexOf('.');
        if (dot > 0) {
            return value(name.substring(0, dot), mailboxes, name.substring(dot + 1));
        }
        String definition = definitions.get(name);
        if (definition != null) {
            return evaluate(definition, mailboxes, part);
        }
        if (name.equals("n")) {
            return mailboxes;
        }
        if (name.equals("sample")) {
            return evaluate(results.noteOn(Results.MESSAGE_SIZE), mailboxes, part);
        }
        Row row = Row.parse(name);
        return row.isDisk() ? measured(row).of(Figures.ALL) : part(measured(row), part);
    }

    private double part(Figures unit, String part) {
        return switch (part) {
            case ALL_CORES -> part(unit, "front") + part(unit, "mailbox") + part(unit, "cassandra");
            case "front" -> unit.of(Figures.FRONT_END) / 1000;
            case "mailbox" -> unit.of(Figures.MAILBOX) / 1000;
            case "cassandra" -> unit.of(Figures.CASSANDRA) / 1000 * value("R", 1, part);
            case "reads" -> unit.of(Figures.READS) + unit.of(Figures.SERIAL);
            case "writes" -> unit.of(Figures.WRITES);
            case "conditional" -> unit.of(Figures.CONDITIONAL);
            default -> throw new IllegalArgumentException("unknown column: " + part);
        };
    }

    private Figures measured(Row row) {
        Figures figures = results.of(row).get(Results.OURS);
        if (figures == null || !(row.isDisk() || figures.has(Figures.READS))) {
            throw new IllegalArgumentException(
                    "the results lack the row " + row.text() + " with one replica");
        }
        return figures;
    }

    /** A price, a size or a plain number, as the cell was before. */
    private static String like(String cell, double value) {
        if (cell.endsWith("B")) {
            int step = Math.clamp((long) (Math.log10(value) / 3), 0, OCTETS.size() - 1);
            return rounded(value / Math.pow(1000, step), 3) + " " + OCTETS.get(step);
        }
        return cell.startsWith("$") ? price(value) : rounded(value, value < 100 ? 2 : 3);
    }

    static String price(double dollars) {
        return "$" + rounded(dollars, dollars < 100 ? 2 : 3);
    }

    private static String rounded(double value, int digits) {
        BigDecimal number =
                BigDecimal.valueOf(value).round(new MathContext(digits)).stripTrailingZeros();
        return String.format(Locale.ROOT, "%,." + Math.max(0, number.scale()) + "f", number);
    }
}
