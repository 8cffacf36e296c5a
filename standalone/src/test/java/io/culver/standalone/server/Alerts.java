package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.ObjectMapper;

/** Lets Prometheus's own tool evaluate the shipped rules on real scrapes. */
record Alerts(Path folder) {
    static final Path RULES = Path.of("../deploy/prometheus/culver.rules.yml").toAbsolutePath();
    private static final Pattern SAMPLE =
            Pattern.compile("(?m)^(?!jvm_|disk_|\\w+_bucket)(\\w+)(?:\\{(.*)})? ([-0-9.E]+)$");

    /** The value of each series. */
    static Map<String, Double> scrape(int port) throws IOException {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + port + "/prometheus").toURL().openStream()) {
            return SAMPLE.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .collect(
                            Collectors.toMap(
                                    it ->
                                            "%s{job=\"culver\",instance=\"%s\",%s}"
                                                    .formatted(
                                                            it.group(1),
                                                            port,
                                                            Objects.toString(it.group(2), "")),
                                    it -> Double.valueOf(it.group(3))));
        }
    }

    /**
     * The alerts that have fired within five minutes of a change.
     *
     * @param lasts whether counters rise as much in each minute
     */
    Set<String> fired(
            String severity, Map<String, Double> before, Map<String, Double> after, boolean lasts)
            throws IOException, InterruptedException {
        List<Map<String, String>> series = new ArrayList<>();
        after.forEach((name, value) -> {
            double step =
                    lasts && name.matches("\\w+_(total|count)\\{.*")
                            ? value - before.getOrDefault(name, 0.0)
                            : 0;
            String early =
                    before.containsKey(name)
                            ? String.format(Locale.ROOT, "%f+0x9", before.get(name))
                            : "_x10";
            series.add(
                    Map.of(
                            "series",
                            name,
                            "values",
                            String.format(Locale.ROOT, "%s %f+%fx5", early, value, step)));
        });
        // Nothing is expected, so the tool prints what it has got.
        var query =
                Map.of(
                        "eval_time",
                        "15m",
                        "expr",
                        "count by (alertname) (max_over_time(ALERTS{alertstate='firing',severity='"
                                + severity
                                + "'}[6m])) or vector(7)");
        var test =
                Map.of(
                        "interval",
                        "1m",
                        "input_series",
                        series,
                        "promql_expr_test",
                        List.of(query));
        Path file = folder.resolve("test.yml");
        new ObjectMapper()
                .writeValue(
                        file.toFile(),
                        Map.of("rule_files", List.of(RULES.toString()), "tests", List.of(test)));
        String told = promtool(file);
        assertTrue(told.contains("7E+00"), told);
        return Pattern.compile("Culver[A-Z]\\w+")
                .matcher(told)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static String promtool(Path test) throws IOException, InterruptedException {
        Process tool;
        try {
            tool =
                    new ProcessBuilder("promtool", "test", "rules", test.toString())
                            .redirectErrorStream(true)
                            .start();
        } catch (IOException _) {
            return abort("promtool is not installed");
        }
        byte[] told = tool.getInputStream().readAllBytes();
        tool.waitFor();
        return new String(told, StandardCharsets.UTF_8);
    }
}
