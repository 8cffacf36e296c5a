package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The files for Prometheus and Grafana fit the metrics and the pages for operators. */
class MonitoringFilesTest {
    private static final Pattern METRIC =
            Pattern.compile("\\b(?:culver|imap|lmtp|pop3|rpc|search|disk)_[a-z_]+\\b(?!\\()");
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([a-z3_]+)`(?:, `([a-z_]+)`)? \\|");
    private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");
    private static final Pattern LISTED = Pattern.compile("\\b(Culver[A-Z]\\w+)");
    private static final Pattern RUNBOOK = Pattern.compile("runbook: docs/([\\w./-]+)#(\\S+)");

    private final SourceTree tree = SourceTree.here();

    private String read(String file) throws IOException {
        return Files.readString(tree.root().resolve(file));
    }

    private static Set<String> all(Pattern pattern, int group, String text) {
        return pattern.matcher(text)
                .results()
                .map(it -> it.group(group))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<String> documented() throws IOException {
        String page = read("docs/reference/metrics.md");
        Set<String> names = all(ROW, 1, page);
        ROW.matcher(page)
                .results()
                .filter(it -> it.group(2) != null)
                .forEach(it -> names.add(it.group(2)));
        return names;
    }

    @Test
    void alarmsAndPanelsUseMetricsThatExist() throws IOException {
        Set<String> used = all(METRIC, 0, read("deploy/prometheus/culver.rules.yml"));
        used.addAll(all(METRIC, 0, read("deploy/grafana/culver.json")));
        assertTrue(used.size() > 20, used::toString);
        Set<String> known = documented();
        used.removeIf(name -> known.contains(name.replaceAll("_(bucket|count|sum|max)$", "")));
        used.remove("_limit_hits_total");
        assertEquals(Set.of(), used);
    }

    @Test
    void eachMetricHasAHelpText() throws IOException {
        var texts = new Properties();
        try (var in =
                Files.newBufferedReader(
                        tree.root().resolve("standalone/src/main/resources/metrics.properties"))) {
            texts.load(in);
        }
        Set<String> own = documented();
        own.removeIf(name -> !name.contains("_") || name.startsWith("disk_"));
        assertEquals(own, new TreeSet<>(texts.stringPropertyNames()));
    }

    @Test
    void eachAlarmIsExplained() throws IOException {
        String rules = read("deploy/prometheus/culver.rules.yml");
        assertEquals(all(ALERT, 1, rules), all(LISTED, 1, read("docs/reference/alerts.md")));
        assertEquals(all(ALERT, 1, rules).size(), RUNBOOK.matcher(rules).results().count());
        for (MatchResult runbook : RUNBOOK.matcher(rules).results().toList()) {
            Path page = tree.root().resolve("docs").resolve(runbook.group(1));
            assertTrue(
                    MarkdownPage.read(page).anchors().contains(runbook.group(2)), runbook::group);
        }
    }

    @Test
    @Tag("slow")
    void prometheusAcceptsTheRules() throws IOException, InterruptedException {
        Path folder = tree.root().resolve("deploy/prometheus");
        Process test;
        try {
            test =
                    new ProcessBuilder(
                                    "promtool",
                                    "test",
                                    "rules",
                                    "culver.rules.test.yml",
                                    "kubernetes.rules.test.yml")
                            .directory(folder.toFile())
                            .redirectErrorStream(true)
                            .start();
        } catch (IOException _) {
            assumeTrue(false, "promtool is not installed");
            return;
        }
        String output = new String(test.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, test.waitFor(), output);
    }

    @Test
    void eachMetricOfTroubleHasARule() throws IOException {
        Set<String> unread = documented();
        unread.removeIf(it ->
                !it.matches(
                        ".*_(un[a-z]+|fail|refused|lost|loss|damage|late|away|paused|gaps|evict|limit|alarms).*"));
        unread.removeAll(all(METRIC, 0, read("deploy/prometheus/culver.rules.yml")));

        assertEquals(
                Set.of(
                        // A rule reads the gauge beside each of these.
                        "culver_owner_damages_total",
                        "culver_round_failures_total",
                        "culver_spam_failures_total",
                        // Usual while nodes change, and without harm.
                        "culver_owner_commit_lost_total",
                        "culver_unshared_guesses_total"),
                unread);
    }
}
