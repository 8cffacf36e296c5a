package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.house.MarkdownPage.Line;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the documents: no line is too long, no prose except decisions has a date, each link has a
 * target, the index is complete, and users' pages name no tests or commits.
 */
class DocumentsTest {
    /** Also applies to tables: wider ones are split or shortened. */
    private static final int MAX_COLUMNS = 140;

    private static final String MONTH =
            "(January|February|March|April|May|June|July|August|September|October|November|December)";
    private static final Pattern DATE =
            Pattern.compile(
                    "\\b(20\\d\\d-[01]\\d(-\\d\\d)?|\\d{1,2}\\.? "
                            + MONTH
                            + "|"
                            + MONTH
                            + " (\\d{1,2}, )?20\\d\\d)\\b");
    private static final Pattern DECISION_HEADER =
            Pattern.compile(
                    "20\\d\\d-\\d\\d-\\d\\d · (accepted( · supersedes \\[\\d{4}].*)?|superseded by \\[\\d{4}].*)");

    private static final Pattern CLASS =
            Pattern.compile("`([A-Z][A-Za-z0-9]*[a-z][A-Z][A-Za-z0-9]*)`");

    /** In ARCHITECTURE.md, each capitalized name in code font is a class. */
    private static final Pattern CAPITALIZED = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)`");

    private static final Pattern QUALIFIED =
            Pattern.compile("\\bio\\.culver(\\.[a-z]+)+(\\.[A-Z]\\w*)?");
    private static final Set<String> OF_LIBRARIES =
            Set.of(
                    "CompletableFuture",
                    "LoadBalancer",
                    "NRTCachingDirectory",
                    "RandomGenerator",
                    "ReentrantLock",
                    "SynonymQuery",
                    "ThreadLocal");

    private static final Pattern FOR_USERS =
            Pattern.compile("(README|CHANGELOG|deploy/.*|docs/(?!adr/|internals/).*)\\.md");
    private static final Pattern TEST_CLASS =
            Pattern.compile("\\b[A-Z]\\w*[a-z0-9](Test|IT|Contract)\\b");

    /** Hexadecimal with a letter and a digit, as long as a short or a full hash of Git. */
    private static final Pattern COMMIT =
            Pattern.compile("\\b(?=\\d*[a-f])(?=[a-f]*\\d)([0-9a-f]{7,12}|[0-9a-f]{40})\\b");

    /** A row of the table that identifies the versions which do not know their numbers. */
    private static final Pattern VERSION_ROW = Pattern.compile("\\| 0\\.\\d \\| `[0-9a-f]+` \\|.*");

    private final SourceTree tree = SourceTree.here();

    @Test
    void linesAreNotTooLong() {
        assertNone(DocumentsTest::overlong);
    }

    @Test
    void onlyDecisionsHaveDates() {
        assertNone(DocumentsTest::dated);
    }

    @Test
    void findsOverlongLinesAndDates() {
        String wide = "| " + "x".repeat(MAX_COLUMNS) + " |";
        var page =
                new MarkdownPage(
                        List.of(
                                "# Title",
                                wide,
                                "2026-11-23 · accepted",
                                "Measured on 2026-11-23.",
                                "Mended in November 2026, on 3 December",
                                "`./culver account restore ada --at 2026-11-23`",
                                "    culver account history ada --since 2026-11-20",
                                "2026-11-23 · accepted",
                                "after it, since 2026-12"));
        assertEquals(List.of(2), numbers(overlong(page)));
        assertEquals(List.of(4, 5, 8, 9), numbers(dated(page)));
    }

    @Test
    void eachPageHasOneTitle() {
        assertNone(page ->
                page.titles() == 1 ? List.of() : List.of(new Line(1, page.titles() + " titles")));
    }

    @Test
    void linksHaveTargets() {
        List<String> dead = new ArrayList<>();
        for (Path file : tree.markdownFiles()) {
            for (String link : MarkdownPage.read(file).links()) {
                if (!isAlive(file, link)) {
                    dead.add(tree.name(file) + ": " + link);
                }
            }
        }
        assertEquals(List.of(), dead);
    }

    /** The alerts and help texts of the last release print these. */
    @Test
    void linksOfEarlierVersionsHaveTargets() {
        Path readme = tree.root().resolve("README.md");
        List<String> links =
                SourceTree.lines(tree.root().resolve("house/src/test/resources/earlier-links.txt"));
        assertFalse(links.isEmpty());
        assertEquals(List.of(), links.stream().filter(it -> !isAlive(readme, it)).toList());
    }

    @Test
    void findsDeadLinks() {
        Path readme = tree.root().resolve("README.md");
        assertTrue(isAlive(readme, "docs/operating/running.md#several-nodes"));
        assertFalse(isAlive(readme, "docs/operating/running.md#nowhere"));
        assertFalse(isAlive(readme, "docs/nowhere.md"));
    }

    /** Decisions are listed by their folder, and the pages of commands by commands.md. */
    @Test
    void indexListsEveryPage() {
        Path docs = tree.root().resolve("docs");
        Path index = docs.resolve("README.md");
        List<Path> listed = MarkdownPage.read(index).links().stream().map(docs::resolve).toList();
        List<String> unlisted =
                tree.markdownFiles().stream()
                        .filter(file ->
                                file.startsWith(docs)
                                        && !file.equals(index)
                                        && !listed.contains(file))
                        .map(tree::name)
                        .filter(name -> !name.matches("docs/(adr|reference/commands)/.*"))
                        .toList();
        assertEquals(List.of(), unlisted);
    }

    @Test
    void usersPagesNameNoTestsOrCommits() {
        List<String> faults = new ArrayList<>();
        for (Path file : tree.markdownFiles()) {
            if (FOR_USERS.matcher(tree.name(file)).matches()) {
                namingTestsOrCommits(MarkdownPage.read(file)).stream()
                        .filter(line ->
                                !(file.endsWith("upgrading.md")
                                        && VERSION_ROW.matcher(line.text()).matches()))
                        .forEach(line -> faults.add(tree.name(file) + ": " + line.text()));
            }
        }
        assertEquals(List.of(), faults);
    }

    @Test
    void findsTestsAndCommits() {
        var page =
                new MarkdownPage(
                        List.of(
                                "`UpgradeIT` shows it",
                                "    ./mvnw -Dtest=MoverTest",
                                "Nodes of `6afb5745` refuse it",
                                "since 2f6b57b.",
                                "Test it with QUIT, 1700000000 times, until it is defaced",
                                "    [login 3fa1c2d0 password]",
                                "`--session 3fa1c2d0` selects the session `3fa1c2d0`"));
        assertEquals(List.of(1, 2, 3, 4), numbers(namingTestsOrCommits(page)));
    }

    /**
     * Each Java example in STYLE.md is in one source file. A line with an ellipsis stands for
     * omitted lines.
     */
    @Test
    void examplesAreFromTheCode() {
        List<List<String>> examples =
                MarkdownPage.read(tree.root().resolve("STYLE.md")).javaExamples();
        assertTrue(examples.size() > 2, examples::toString);
        List<String> sources =
                tree.javaFiles().stream()
                        .map(file -> join(SourceTree.lines(file).stream().map(String::strip)))
                        .toList();
        for (List<String> example : examples) {
            List<String> parts = List.of(join(example.stream()).split("\n…\n", -1));
            assertTrue(
                    sources.stream().anyMatch(source -> parts.stream().allMatch(source::contains)),
                    () -> "no file has this example: " + String.join("\n", example));
        }
    }

    /** A name in code font with an inner capital is a class. */
    @Test
    void namesOfClassesExist() {
        Set<String> known =
                tree.javaFiles().stream()
                        .map(file -> String.valueOf(file.getFileName()).replace(".java", ""))
                        .collect(Collectors.toCollection(HashSet::new));
        known.addAll(OF_LIBRARIES);
        List<String> unknown = new ArrayList<>();
        for (Path file : tree.markdownFiles()) {
            Pattern name = file.endsWith("ARCHITECTURE.md") ? CAPITALIZED : CLASS;
            name.matcher(String.join("\n", SourceTree.lines(file)))
                    .results()
                    .map(found -> found.group(1))
                    .filter(found -> !known.contains(found))
                    .forEach(found -> unknown.add(tree.name(file) + ": " + found));
        }
        assertEquals(List.of(), unknown);
    }

    @Test
    void packagesAndTheirClassesExist() {
        List<String> sources = tree.javaFiles().stream().map(tree::name).toList();
        List<String> unknown = new ArrayList<>();
        for (Path file : tree.markdownFiles()) {
            QUALIFIED
                    .matcher(String.join("\n", SourceTree.lines(file)))
                    .results()
                    .map(MatchResult::group)
                    .filter(name -> sources.stream().noneMatch(isIn(name)))
                    .forEach(name -> unknown.add(tree.name(file) + ": " + name));
        }
        assertEquals(List.of(), unknown);
    }

    /** Whether a source file is the class of this name, or in the package. */
    private static Predicate<String> isIn(String name) {
        String path = "/java/" + name.replace('.', '/');
        return source -> source.contains(path + "/") || source.endsWith(path + ".java");
    }

    private static String join(Stream<String> lines) {
        return lines.filter(line -> !line.isEmpty()).collect(Collectors.joining("\n"));
    }

    private static boolean isAlive(Path file, String link) {
        int hash = link.indexOf('#');
        String path = hash < 0 ? link : link.substring(0, hash);
        Path target = path.isEmpty() ? file : file.resolveSibling(path);
        return Files.exists(target)
                && (hash < 0
                        || MarkdownPage.read(target).anchors().contains(link.substring(hash + 1)));
    }

    private static List<Line> overlong(MarkdownPage page) {
        return page.numbered().stream()
                .filter(line -> line.text().codePoints().count() > MAX_COLUMNS)
                .toList();
    }

    private static List<Line> dated(MarkdownPage page) {
        return page.prose().stream()
                .filter(line -> !isDecisionHeader(line))
                .filter(line -> DATE.matcher(line.text()).find())
                .toList();
    }

    /** The ids of sessions look like commits, so a page may name those of its own examples. */
    private static List<Line> namingTestsOrCommits(MarkdownPage page) {
        List<String> unquoted =
                page.lines().stream().map(line -> line.replaceAll("`([0-9a-f]+)`", "$1")).toList();
        List<Line> prose = new MarkdownPage(unquoted).prose();
        List<String> inExamples = new ArrayList<>(hashes(join(unquoted.stream())));
        prose.forEach(line -> hashes(line.text()).forEach(inExamples::remove));
        return page.numbered().stream()
                .filter(line ->
                        TEST_CLASS.matcher(line.text()).find()
                                || !inExamples.containsAll(hashes(line.text())))
                .toList();
    }

    private static List<String> hashes(String text) {
        return COMMIT.matcher(text).results().map(MatchResult::group).toList();
    }

    /** The third line of a record in docs/adr. */
    private static boolean isDecisionHeader(Line line) {
        return line.number() == 3 && DECISION_HEADER.matcher(line.text()).matches();
    }

    private static List<Integer> numbers(List<Line> lines) {
        return lines.stream().map(Line::number).toList();
    }

    private interface Rule {
        List<Line> broken(MarkdownPage page);
    }

    private void assertNone(Rule rule) {
        List<String> faults = new ArrayList<>();
        for (Path file : tree.markdownFiles()) {
            rule.broken(MarkdownPage.read(file))
                    .forEach(line ->
                            faults.add(tree.name(file) + ":" + line.number() + ": " + line.text()));
        }
        assertEquals(List.of(), faults, () -> String.join("\n", faults));
    }
}
