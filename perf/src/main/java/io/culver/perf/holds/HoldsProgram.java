package io.culver.perf.holds;

import io.culver.perf.report.KeptResults;
import io.culver.perf.report.Machine;
import io.culver.perf.server.CulverBuild;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

/** {@code perf/holds}. A case throws if a result is wrong. */
public final class HoldsProgram {
    private HoldsProgram() {}

    /**
     * Measures; exits with 2 for an unknown case.
     *
     * @param arguments the root of the project, an empty directory, and the cases; none for all
     */
    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        Path home = Path.of(arguments[0]);
        List<String> wanted = new ArrayList<>(List.of(arguments).subList(2, arguments.length));
        boolean isSmall = wanted.remove("--small");
        CulverBuild build = CulverBuild.of(home);
        Path directory = Path.of(arguments[1]);
        try (var evidence =
                new EvidenceCases(build, directory, isSmall ? EvidenceCases.SMALL : 100_000)) {
            Map<String, Callable<String>> cases = new LinkedHashMap<>();
            cases.put("delivery", new DeliveryStatements(build, directory)::measure);
            cases.put("years", () -> new TenYears().measure(isSmall ? 1 : 10));
            cases.put(
                    "archives",
                    new ManyArchives(build, directory, isSmall ? 1_100 : 2_000)::measure);
            cases.put("search", evidence::search);
            cases.put("export", evidence::export);
            run(home, cases, wanted.isEmpty() ? List.copyOf(cases.keySet()) : wanted);
        }
    }

    private static void run(Path home, Map<String, Callable<String>> cases, List<String> wanted)
            throws Exception {
        if (!cases.keySet().containsAll(wanted)) {
            System.err.println(
                    "Usage: perf/holds [--small] [CASE...], with these cases: "
                            + String.join(" ", cases.keySet()));
            System.exit(2);
        }
        var text = new StringBuilder();
        Machine.setting("perf/holds")
                .forEach((key, value) -> text.append("- **%s**: %s\n".formatted(key, value)));
        for (String name : wanted) {
            String line =
                    "- `%s`: %s\n".formatted(name, Objects.requireNonNull(cases.get(name)).call());
            System.out.print(line);
            text.append(line);
        }
        KeptResults.of(home, "perf/holds").finish(text.toString());
    }
}
