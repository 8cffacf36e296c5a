package io.culver.perf.remote;

import io.culver.perf.day.Command;
import io.culver.perf.day.Deliveries;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Incident;
import io.culver.perf.day.Times;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Results as lines of fields between tabs. Each names its part, so that the logs of pods can be
 * read as they are, mixed with each other and with progress.
 */
final class ResultLines {
    private static final String MARK = "result\t";

    private ResultLines() {}

    static String write(PartResult result) {
        List<String> lines = new ArrayList<>();
        Figures figures = result.figures();
        figures.times()
                .forEach((command, times) -> lines.add(fields("times", command, times.encoded())));
        figures.incidents()
                .forEach((it, count) -> lines.add(fields("incident", it.kind(), count, it.text())));
        for (PartResult.Step step : result.steps()) {
            lines.add(
                    fields(
                            "step",
                            step.begin(),
                            step.seconds(),
                            step.commands().encoded(),
                            step.notices().encoded(),
                            step.failures()));
        }
        Deliveries mail = result.deliveries();
        lines.add(
                fields(
                        "end",
                        lines.size(),
                        figures.length(),
                        mail.acknowledged(),
                        mail.missing(),
                        mail.unnoticed(),
                        mail.unchecked(),
                        result.machine(),
                        result.setting()));
        return lines.stream()
                .map(line -> MARK + result.part() + "\t" + line + "\n")
                .collect(Collectors.joining());
    }

    private static String fields(Object... values) {
        return Stream.of(values)
                .map(it -> it.toString().replaceAll("\\p{Cntrl}", " "))
                .collect(Collectors.joining("\t"));
    }

    /** Reads the results of all parts of one run, in their order. */
    static List<PartResult> read(List<Path> files) {
        Map<String, List<String[]>> byPart = new TreeMap<>();
        for (Path file : files) {
            try {
                new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.contains(MARK))
                        .map(line ->
                                line.substring(line.indexOf(MARK) + MARK.length()).split("\t", -1))
                        .forEach(line ->
                                byPart.computeIfAbsent(line[0], _ -> new ArrayList<>()).add(line));
            } catch (IOException e) {
                throw new CannotRun("cannot read " + file + ": " + e, e);
            }
        }
        Map<Integer, PartResult> parts = new TreeMap<>();
        byPart.forEach((part, lines) -> {
            try {
                PartResult result = parse(Part.parse(part), lines);
                parts.put(result.part().index(), result);
            } catch (RuntimeException e) {
                throw new CannotRun(
                        "the result of part " + part + " is incomplete, damaged or given twice", e);
            }
        });
        List<PartResult> results = List.copyOf(parts.values());
        if (results.isEmpty()) {
            throw new CannotRun("no result of a part is in " + files);
        }
        PartResult first = results.getFirst();
        if (results.size() != byPart.size()
                || results.stream()
                        .anyMatch(it ->
                                it.part().count() != first.part().count()
                                        || !it.setting().equals(first.setting()))) {
            throw new CannotRun(
                    "the results are of different runs, or of parts with different options");
        }
        if (results.size() != first.part().count()) {
            throw new CannotRun(
                    "results are missing: there are only those of the parts " + byPart.keySet());
        }
        return results;
    }

    private static PartResult parse(Part part, List<String[]> lines) {
        String[] end = lines.getLast();
        if (!end[1].equals("end") || Integer.parseInt(end[2]) != lines.size() - 1) {
            throw new IllegalArgumentException("wrong number of lines");
        }
        Map<Command, Times> times = new HashMap<>();
        Map<Incident, Long> incidents = new HashMap<>();
        List<PartResult.Step> steps = new ArrayList<>();
        for (String[] line : lines.subList(0, lines.size() - 1)) {
            switch (line[1]) {
                case "times" -> times.put(Command.valueOf(line[2]), Times.parse(line[3]));
                case "incident" ->
                        incidents.merge(
                                new Incident(Incident.Kind.valueOf(line[2]), line[4]),
                                Long.parseLong(line[3]),
                                Long::sum);
                case "step" ->
                        steps.add(
                                new PartResult.Step(
                                        Long.parseLong(line[2]),
                                        Integer.parseInt(line[3]),
                                        Times.parse(line[4]),
                                        Times.parse(line[5]),
                                        Long.parseLong(line[6])));
                default -> throw new IllegalArgumentException("unknown line: " + line[1]);
            }
        }
        var deliveries =
                new Deliveries(
                        Long.parseLong(end[4]),
                        Long.parseLong(end[5]),
                        Long.parseLong(end[6]),
                        Long.parseLong(end[7]));
        return new PartResult(
                part,
                end[9],
                end[8],
                new Figures(Duration.parse(end[3]), times, incidents),
                deliveries,
                steps);
    }
}
