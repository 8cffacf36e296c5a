package io.culver.perf.cluster;

import io.culver.perf.report.Samples;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measured values by their names. A figure that is missing counts as zero. */
record Figures(Map<String, Double> values) {
    static final Figures NONE = new Figures(Map.of());

    /** Milliseconds of all processes, or octets of all tables. */
    static final String ALL = "all";

    static final String FRONT_END = "front end";
    static final String MAILBOX = "mailbox";
    static final String SEARCH = "search";
    static final String CASSANDRA = "Cassandra";
    static final String COMPILERS = "compilers";

    static final String READS = "reads";
    static final String SERIAL = "serial";
    static final String WRITES = "writes";
    static final String CONDITIONAL = "conditional";
    static final String ROWS = "rows";
    static final String CALLS = "calls";
    static final String HASHES = "hashes";
    static final String LOADS = "loads";
    static final String REQUESTS = "S3";
    static final String SENT = "sent";
    static final String RECEIVED = "received";
    static final String DISK = "disk";

    /** Milliseconds of the clock, for all clients together. */
    static final String ELAPSED = "elapsed";

    /** The extremes of {@link #ALL} in the rounds. */
    static final String LEAST = "least";

    static final String MOST = "most";

    /** Begins the name of a table's statements, or of its octets. */
    static final String TABLE = "table ";

    /** Begins the name of a method's calls. */
    static final String METHOD = "method ";

    private static final double SETTLED_SHARE = 0.05;

    Figures {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** The median of each figure by itself. */
    static Figures median(List<Figures> rounds) {
        Map<String, Double> medians = new TreeMap<>();
        for (Figures round : rounds) {
            round.values
                    .keySet()
                    .forEach(name -> medians.put(name, samples(rounds, name).median()));
        }
        return new Figures(medians);
    }

    static Samples samples(List<Figures> rounds, String name) {
        return Samples.of(rounds.stream().map(it -> it.of(name)).toList());
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    double of(String name) {
        return values.getOrDefault(name, 0.0);
    }

    Figures plus(String name, double value) {
        return plus(new Figures(Map.of(name, value)));
    }

    Figures plus(Figures other) {
        Map<String, Double> sums = new TreeMap<>(values);
        other.values.forEach((name, value) -> sums.merge(name, value, Double::sum));
        return new Figures(sums);
    }

    Figures minus(Figures other) {
        return plus(other.times(-1));
    }

    Figures times(double factor) {
        Map<String, Double> products = new TreeMap<>(values);
        products.replaceAll((_, value) -> value * factor);
        return new Figures(products);
    }

    /** The compilers' share of all processor time, their own included. */
    double compilerShare() {
        return of(COMPILERS) / (of(COMPILERS) + of(ALL));
    }

    boolean isSettled() {
        return compilerShare() < SETTLED_SHARE;
    }
}
