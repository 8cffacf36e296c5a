package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The operators' pages name every metric, limit and error. */
class OperatorPagesTest {
    private static final Pattern METRIC =
            Pattern.compile(
                    "(?:builder|counter|timer|summary|gauge\\w*)\\(\\s*\""
                            + "((?:culver|imap|lmtp|rpc|search)[a-z._]*)\"");
    private static final Pattern ERROR =
            Pattern.compile("atError\\(\\)[^;]*?\\.log\\(\\s*\"([^\"]+)\"");
    private static final Pattern WARNING =
            Pattern.compile("atWarn\\(\\)[^;]*?\\.log\\(\\s*\"([^\"]+)\"");
    private static final Pattern NAMED_WARNING = Pattern.compile("WARN\\s`([^`]+)`");
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| `[^|]+ \\|");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private final SourceTree tree = SourceTree.here();

    @Test
    void hasEveryMetric() throws IOException {
        String page = page("reference/metrics.md");
        Set<String> metrics = found(METRIC);
        assertTrue(metrics.size() > 30, metrics::toString);
        assertMissesNone(metrics, name -> page.contains("\n| `" + name + "` |"));
    }

    @Test
    void hasEveryLimit() throws IOException {
        String page = page("reference/limits.md");
        Set<String> limits =
                Stream.of(
                                io.culver.imap.limits.ClientLimit.values(),
                                io.culver.accounts.limits.AccountLimit.values(),
                                io.culver.storage.StorageLimit.values(),
                                io.culver.mailbox.limits.MailboxLimit.values(),
                                io.culver.runtime.schedule.WorkLimit.values(),
                                io.culver.search.limits.SearchLimits.Exceeded.values())
                        .flatMap(Stream::of)
                        .map(limit -> limit.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .collect(Collectors.toCollection(TreeSet::new));
        assertMissesNone(limits, name -> page.contains("`" + name + "`"));
    }

    /** The page lists exactly the errors that can be logged. */
    @Test
    void listsEveryError() throws IOException {
        Set<String> errors = found(ERROR);
        assertTrue(errors.size() > 10, errors::toString);
        String page = page("reference/logs.md");
        String rows =
                FIRST_CELL
                        .matcher(page.substring(page.indexOf("## Errors in the log")))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining("\n"));
        assertEquals(errors, quoted(CODE, rows));
    }

    @Test
    void namesOnlyWarningsThatAreLogged() throws IOException {
        Set<String> named = quoted(NAMED_WARNING, page("operating/repair.md"));
        assertFalse(named.isEmpty());
        Set<String> logged = found(WARNING);
        assertMissesNone(named, logged::contains);
    }

    private static Set<String> quoted(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(it -> it.group(1).replaceAll("\\s+", " "))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private String page(String name) throws IOException {
        return Files.readString(tree.root().resolve("docs").resolve(name));
    }

    /** The matches of the pattern's first group in the program's sources. */
    private Set<String> found(Pattern pattern) {
        Set<String> found = new TreeSet<>();
        for (Path file : tree.javaFiles()) {
            String name = tree.name(file);
            if (name.contains("/src/main/") && !name.startsWith("perf/")) {
                pattern.matcher(String.join("\n", SourceTree.lines(file)))
                        .results()
                        .forEach(it -> found.add(it.group(1)));
            }
        }
        return found;
    }

    private static void assertMissesNone(Set<String> wanted, Predicate<String> isThere) {
        assertEquals(List.of(), wanted.stream().filter(isThere.negate()).toList());
    }
}
