package io.culver.perf.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The figures of a run, by row and server. In their file, a line has the row, the server, and then
 * each figure as {@code name=value}, with tabs between them. Notes begin with {@code #}.
 */
final class Results {
    static final String OURS = "Culver";
    static final String ENCRYPTED = OURS + ", encrypted";
    static final String MESSAGE_SIZE = "Mean size of a message";

    private static final String NOTE = "# ";

    private final List<String> notes = new ArrayList<>();
    private final Map<Row, Map<String, Figures>> rows = new EnumMap<>(Row.class);

    static Results parse(String text) {
        var results = new Results();
        for (String line : text.lines().toList()) {
            if (line.startsWith(NOTE)) {
                results.notes.add(line.substring(NOTE.length()));
                continue;
            }
            List<String> fields = List.of(line.split("\t", -1));
            Figures figures = Figures.NONE;
            for (String field : fields.subList(2, fields.size())) {
                String[] parts = field.split("=", 2);
                figures = figures.plus(parts[0], Double.parseDouble(parts[1]));
            }
            results.add(Row.parse(fields.get(0)), fields.get(1), figures);
        }
        return results;
    }

    void note(String subject, String text) {
        notes.add(subject + ": " + text.replaceAll("\\s+", " "));
    }

    void add(Row row, String server, Figures figures) {
        rows.computeIfAbsent(row, _ -> new LinkedHashMap<>()).put(server, figures);
    }

    String noteOn(String subject) {
        String start = subject + ": ";
        return notes.stream()
                .filter(it -> it.startsWith(start))
                .findFirst()
                .orElseThrow()
                .substring(start.length());
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    /** The figures by server, in the order in which they were added. */
    Map<String, Figures> of(Row row) {
        return Collections.unmodifiableMap(rows.getOrDefault(row, Map.of()));
    }

    String text() {
        var text = new StringBuilder();
        notes.forEach(it -> text.append(NOTE).append(it).append('\n'));
        rows.forEach((row, servers) ->
                servers.forEach((server, figures) -> text.append(line(row, server, figures))));
        return text.toString();
    }

    private static String line(Row row, String server, Figures figures) {
        var line = new StringJoiner("\t", "", "\n").add(row.text()).add(server);
        figures.values()
                .forEach((name, value) -> {
                    boolean isDetail =
                            name.startsWith(Figures.TABLE) || name.startsWith(Figures.METHOD);
                    if (value != 0 || !isDetail) {
                        line.add(String.format(Locale.ROOT, "%s=%.3f", name, value));
                    }
                });
        return line.toString();
    }
}
