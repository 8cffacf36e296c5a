package io.culver.perf.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The figures and remarks of a run, in the order in which they were added. Servers are compared
 * round by round, because a machine's speed changes with time.
 */
public final class Report {
    /** The column of Culver's figures. */
    public static final String OURS = "Culver";

    private final Map<Quantity, Map<String, TreeMap<Integer, Samples>>> figures =
            new LinkedHashMap<>();
    private final List<String> remarks = new ArrayList<>();
    private final UnaryOperator<Quantity> targets;
    private int round;
    private String suffix = "";

    public Report() {
        this(UnaryOperator.identity());
    }

    private Report(UnaryOperator<Quantity> targets) {
        this.targets = targets;
    }

    /**
     * A report for servers of which a smaller or larger multiple of the best peer's speed is
     * expected than elsewhere.
     */
    public static Report withTimesBest(double factor) {
        return new Report(quantity -> quantity.withTimesBest(factor));
    }

    /** A report of figures whose targets are those for their names; none for other names. */
    public static Report withTargets(Function<String, List<Target>> targets) {
        return new Report(it -> new Quantity(it.name(), it.unit(), targets.apply(it.name())));
    }

    /** Appends this text to the names of the figures that are added from now on. */
    public void appendToNames(String text) {
        suffix = text;
    }

    /** Begins another round: figures that are added from here on are compared with each other. */
    public void beginRound() {
        round++;
    }

    /** Adds a figure and prints it as progress. */
    public void add(String server, Quantity measured, Samples samples) {
        var quantity = new Quantity(measured.name() + suffix, measured.unit(), measured.targets());
        figures.computeIfAbsent(targets.apply(quantity), _ -> new LinkedHashMap<>())
                .computeIfAbsent(server, _ -> new TreeMap<>())
                .merge(round, samples, Samples::and);
        System.out.printf(
                "  %s: %s: %s%n", server, quantity.name(), FigureFormat.of(samples, quantity));
    }

    /** Adds a remark for the reader, such as the reason why a measure failed. */
    public void remark(String server, String text) {
        String remark = server + ": " + text;
        if (!remarks.contains(remark)) {
            remarks.add(remark);
        }
        System.out.println("  " + remark);
    }

    List<Quantity> quantities() {
        return List.copyOf(figures.keySet());
    }

    /** The samples of all rounds. */
    Optional<Samples> samples(Quantity quantity, String server) {
        return rounds(quantity, server).values().stream().reduce(Samples::and);
    }

    private Map<Integer, Samples> rounds(Quantity quantity, String server) {
        return figures.getOrDefault(quantity, Map.of()).getOrDefault(server, new TreeMap<>());
    }

    /**
     * How many times better our server is than another one: a sample for each round in which both
     * were measured.
     */
    Optional<Samples> timesBetter(Quantity quantity, String ours, String theirs) {
        Map<Integer, Samples> others = rounds(quantity, theirs);
        List<Double> ratios = new ArrayList<>();
        rounds(quantity, ours)
                .forEach((number, samples) -> {
                    Samples other = others.get(number);
                    if (other != null) {
                        ratios.add(quantity.unit().timesBetter(samples, other));
                    }
                });
        return ratios.isEmpty() ? Optional.empty() : Optional.of(Samples.of(ratios));
    }

    /** The same for the best of the other servers; empty if there is none. */
    OptionalDouble timesBest(Quantity quantity, String ours) {
        return othersThan(ours).stream()
                .flatMap(peer -> timesBetter(quantity, ours, peer).stream())
                .mapToDouble(Samples::median)
                .min();
    }

    /** The other servers with figures. */
    List<String> othersThan(String server) {
        return figures.values().stream()
                .flatMap(it -> it.keySet().stream())
                .distinct()
                .filter(it -> !it.equals(server))
                .toList();
    }

    /** The remarks, each once. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }
}
