package io.culver.perf.scale;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of {@code perf/scale} on a cluster of its own.
 *
 * @param command the command line that repeats this run
 * @param nodes the most mailbox nodes, and front ends, of a case
 * @param accounts replaces each case's own number
 * @param delay of each request to Cassandra
 * @param cap the cores of a mailbox node whose throughput is measured
 * @param checkout another version to measure
 */
public record ScaleOptions(
        String command,
        Set<ScaleCase> cases,
        boolean isQuick,
        int nodes,
        OptionalInt accounts,
        Duration delay,
        OptionalDouble cap,
        Optional<Path> checkout) {
    static final String USAGE =
            "perf/scale [--quick] [--only CASE,…] [--nodes N] [--accounts N] [--delay MS]"
                    + " [--cap CORES] [--checkout DIR]";

    private static final int NODES = 4;

    public ScaleOptions {
        cases = Set.copyOf(cases);
    }

    /**
     * Reads the options.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static ScaleOptions parse(List<String> arguments) {
        Set<ScaleCase> only = EnumSet.noneOf(ScaleCase.class);
        boolean isQuick = false;
        int nodes = NODES;
        OptionalInt accounts = OptionalInt.empty();
        Duration delay = Duration.ZERO;
        OptionalDouble cap = OptionalDouble.empty();
        Optional<Path> checkout = Optional.empty();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String option = rest.next();
            switch (option) {
                case "--quick" -> isQuick = true;
                case "--only" ->
                        Stream.of(value(option, rest).split(",", -1))
                                .map(ScaleCase::parse)
                                .forEach(only::add);
                case "--nodes" -> nodes = whole(option, rest, 2, 64);
                case "--accounts" -> accounts = OptionalInt.of(whole(option, rest, 10, 10_000_000));
                case "--delay" -> delay = Duration.ofMillis(whole(option, rest, 0, 1_000));
                case "--cap" -> cap = OptionalDouble.of(cores(value(option, rest)));
                case "--checkout" -> checkout = Optional.of(checkout(value(option, rest)));
                default -> throw new IllegalArgumentException("unknown option: " + option);
            }
        }
        return new ScaleOptions(
                ("perf/scale " + String.join(" ", arguments)).strip(),
                only.isEmpty() ? ScaleCase.usual(isQuick) : only,
                isQuick,
                nodes,
                accounts,
                delay,
                cap,
                checkout);
    }

    private static String value(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return rest.next();
    }

    private static int whole(String option, Iterator<String> rest, int least, int most) {
        String text = value(option, rest);
        int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
        if (number < least || number > most) {
            throw new IllegalArgumentException(
                    option + " takes a number from " + least + " to " + most + ", not " + text);
        }
        return number;
    }

    private static double cores(String text) {
        double cores = text.matches("\\d{1,3}(\\.\\d+)?") ? Double.parseDouble(text) : 0;
        if (cores < 0.05) {
            throw new IllegalArgumentException("--cap takes 0.05 cores or more, not " + text);
        }
        return cores;
    }

    private static Path checkout(String name) {
        Path checkout = Path.of(name).toAbsolutePath();
        if (!Files.isExecutable(checkout.resolve("culver"))) {
            throw new IllegalArgumentException(name + " is no checkout: it has no ./culver");
        }
        return checkout;
    }
}
