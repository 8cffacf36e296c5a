package io.culver.perf.sites;

import io.culver.perf.report.KeptResults;
import io.culver.perf.report.Machine;
import io.culver.perf.scale.Storms;
import io.culver.perf.server.CulverBuild;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;

/** {@code perf/sites}. */
public final class SitesProgram {
    private SitesProgram() {}

    /**
     * Measures; exits with 2 for an unknown case.
     *
     * @param arguments the root of the project, an empty directory, and the cases; none for all
     */
    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        Path home = Path.of(arguments[0]);
        List<CassandraNode> started = new ArrayList<>();
        var sites =
                new Sites(
                        CulverBuild.of(home),
                        Path.of(arguments[1]),
                        () -> {
                            if (started.isEmpty()) {
                                started.add(
                                        CassandraNode.start(
                                                NodeSetting.ofLongLife(CommitLogSync.BATCH)));
                            }
                            return started.getFirst();
                        });
        List<String> wanted = new ArrayList<>(List.of(arguments).subList(2, arguments.length));
        Map<String, Callable<String>> cases = cases(sites, wanted.remove("--small") ? 100 : 500);
        if (wanted.isEmpty()) {
            wanted.addAll(cases.keySet());
        }
        if (!cases.keySet().containsAll(wanted)) {
            System.err.println(
                    "Usage: perf/sites [--small] [CASE...], with these cases: "
                            + String.join(" ", cases.keySet()));
            System.exit(2);
        }
        var text = new StringBuilder();
        Machine.setting("perf/sites")
                .forEach((key, value) -> text.append("- **%s**: %s\n".formatted(key, value)));
        try {
            for (String name : wanted) {
                String line =
                        "- `%s`: %s\n"
                                .formatted(name, Objects.requireNonNull(cases.get(name)).call());
                System.out.print(line);
                text.append(line);
            }
        } finally {
            started.forEach(CassandraNode::close);
        }
        KeptResults.of(home, "perf/sites").finish(text.toString());
    }

    private static Map<String, Callable<String>> cases(Sites sites, int accounts) {
        var costs = new SiteCosts(sites);
        var storms =
                new SiteStorms(
                        sites,
                        ServiceLoader.load(Storms.class).findFirst().orElseThrow(),
                        new SplittableRandom());
        Map<String, Callable<String>> cases = new LinkedHashMap<>();
        cases.put("lag", costs::lag);
        cases.put("cost", new PrimaryCost(sites, 10 * accounts)::embedded);
        cases.put("copy", () -> costs.copy(200_000));
        cases.put("accounts", () -> costs.accounts(100_000));
        cases.put("forced", () -> storms.forced(false));
        cases.put("clusters", () -> storms.forced(true));
        cases.put("cassandra", new PrimaryCost(sites, accounts)::onCassandra);
        cases.put("follow", new FollowingRate(sites, 2 * accounts)::measure);
        cases.put("statements", () -> costs.statements(100_000));
        cases.put("switch", () -> storms.planned(false));
        cases.put("kills", () -> storms.planned(true));
        return cases;
    }
}
