package io.culver.faults.gray;

import io.culver.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code faults/gray}: runs gray faults, and prints a row for each. */
public final class GrayProgram {
    private static final String ALERTS = "--alerts";

    /** Each alert about a sick part must have fired by then. */
    private static final Duration WITH_ALERTS = Duration.ofMinutes(5);

    private static final int USAGE_ERROR = 2;

    private GrayProgram() {}

    /**
     * Exits with 1 after a violation, with 2 if the arguments are wrong.
     *
     * @param arguments the root of the project, an empty directory, then the user's arguments
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> names = new ArrayList<>(List.of(arguments).subList(2, arguments.length));
        boolean withAlerts = names.remove(ALERTS);
        List<GrayFault> faults =
                Stream.of(GrayFault.values())
                        .filter(it -> names.isEmpty() || names.contains(it.toString()))
                        .toList();
        if (faults.size() < names.size()) {
            System.err.println(
                    "usage: faults/gray [--alerts] [FAULT...]\nfaults: "
                            + List.of(GrayFault.values()));
            System.exit(USAGE_ERROR);
        }
        System.out.println(GrayOutcome.HEADER);
        List<String> violations = new ArrayList<>();
        for (boolean hasRing : List.of(false, true)) {
            List<GrayFault> some = faults.stream().filter(it -> it.needsRing() == hasRing).toList();
            if (!some.isEmpty()) {
                Path folder =
                        PrivateFiles.createDirectories(
                                Path.of(arguments[1], hasRing ? "ring" : "one"));
                violations.addAll(run(Path.of(arguments[0]), folder, some, withAlerts));
            }
        }
        violations.forEach(it -> System.out.println("VIOLATION " + it));
        System.exit(violations.isEmpty() ? 0 : 1);
    }

    private static List<String> run(
            Path home, Path folder, List<GrayFault> faults, boolean withAlerts)
            throws IOException, InterruptedException {
        Optional<Prometheus> prometheus = Optional.empty();
        try (var cluster = new GrayCluster(folder)) {
            prometheus =
                    withAlerts
                            ? Optional.of(new Prometheus(home, folder, cluster))
                            : Optional.empty();
            cluster.start(faults.getFirst().needsRing(), Map.of());
            try (var storm = new GrayStorm(cluster, GrayCluster.MAILBOXES, prometheus)) {
                return storm.runAll(
                        faults, withAlerts ? WITH_ALERTS : GrayStorm.SHORTEST, System.out::println);
            }
        } finally {
            prometheus.ifPresent(Prometheus::close);
        }
    }
}
