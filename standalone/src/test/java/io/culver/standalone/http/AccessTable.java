package io.culver.standalone.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The manual's table of when access ends. It is the only place that has the expected results. */
final class AccessTable {
    static final String PAGE = "docs/reference/end-of-access.md";
    static final String NONE = "n/a";

    /** The titles of the columns. */
    final List<String> endings;

    /** The cells of each row, by its title. */
    final Map<String, List<String>> rows = new LinkedHashMap<>();

    /** The letters that the page explains. */
    final Set<String> reasons = new TreeSet<>();

    AccessTable() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("..", PAGE));
        List<List<String>> table = table(lines, "| Access |");
        endings = table.getFirst().subList(1, table.getFirst().size());
        table.stream().skip(2).forEach(it -> rows.put(it.getFirst(), it.subList(1, it.size())));
        table(lines, "| Letter |").stream().skip(2).forEach(it -> reasons.add(it.getFirst()));
    }

    private static List<List<String>> table(List<String> lines, String header) {
        return lines.stream()
                .dropWhile(it -> !it.startsWith(header))
                .takeWhile(it -> it.startsWith("|"))
                .map(it -> Stream.of(it.substring(1).split("\\|")).map(String::strip).toList())
                .toList();
    }

    String cell(Way way, Ending ending) {
        return Objects.requireNonNull(rows.get(way.title), way.title)
                .get(endings.indexOf(ending.title));
    }

    /** The time within which a cell ends; absent for a letter. */
    static Optional<Duration> timeIn(String cell) {
        if (cell.equals("now")) {
            return Optional.of(Duration.ZERO);
        }
        return cell.matches("\\d+ min")
                ? Optional.of(Duration.ofMinutes(Long.parseLong(cell.replace(" min", ""))))
                : Optional.empty();
    }
}
