package io.culver.perf.server;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * The metrics of one or more processes.
 *
 * @param series values by name and labels, such as {@code rpc_seconds_count{result="OK"}}
 */
public record Metrics(Map<String, Double> series) {
    static final Metrics NONE = new Metrics(Map.of());
    private static final int TIMEOUT_MILLIS = 60_000;

    public Metrics {
        series = Map.copyOf(series);
    }

    static Metrics read(int port) throws IOException {
        URLConnection page =
                URI.create("http://127.0.0.1:" + port + "/prometheus").toURL().openConnection();
        page.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream in = page.getInputStream()) {
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Reads Prometheus's text format. */
    static Metrics parse(String page) {
        Map<String, Double> series = new HashMap<>();
        for (String line : page.lines().filter(it -> !it.startsWith("#")).toList()) {
            int space = line.lastIndexOf(' ');
            String value = line.substring(space + 1).replace("Inf", "Infinity");
            series.put(line.substring(0, space), Double.valueOf(value));
        }
        return new Metrics(series);
    }

    public boolean has(String name) {
        return series.keySet().stream().anyMatch(it -> isOf(name, it));
    }

    private static boolean isOf(String name, String labeled) {
        return labeled.equals(name) || labeled.startsWith(name + "{");
    }

    /** The sum over all labels; 0 for a metric that has had no event yet. */
    public double sum(String name) {
        return series.entrySet().stream()
                .filter(it -> isOf(name, it.getKey()))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** The sums for each value of a label. */
    public Map<String, Double> sums(String name, String label) {
        Map<String, Double> sums = new HashMap<>();
        series.forEach((labeled, value) -> {
            if (isOf(name, labeled)) {
                String key = labeled.replaceFirst(".*[{,]" + label + "=\"([^\"]*).*", "$1");
                sums.merge(key, value, Double::sum);
            }
        });
        return sums;
    }

    Metrics plus(Metrics other) {
        Map<String, Double> sums = new HashMap<>(series);
        other.series.forEach((name, value) -> sums.merge(name, value, Double::sum));
        return new Metrics(sums);
    }
}
