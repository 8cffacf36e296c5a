package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.house.MarkdownPage.Line;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Users' pages describe today's Culver, in the field's words. STYLE.md §14 */
class WordingTest {
    private static final Pattern FOR_USERS =
            Pattern.compile(
                    "(README|deploy/.*|perf/results/.*"
                            + "|docs/(?!adr/|internals/|releases/|operating/upgrading).*)\\.md");

    /** Where a page may name a version: in a link to its notes, and in the README's status. */
    private static final Pattern ABOUT_RELEASES =
            Pattern.compile("\\[Release notes of [\\d.]+]|\\*\\*Status:\\*\\*.*");

    private static final Pattern LINK_TARGET = Pattern.compile("]\\([^)\\s]+\\)");

    /** A number such as 0.6 that is no part of a longer one, and has no unit. */
    private static final String NUMBER =
            "0\\.[1-9](\\.0)?(?![.,]?\\d| (to \\d|%|m?s\\b|seconds?\\b|cores?\\b|[KMGT]i?B\\b))";

    /** Fractions look like versions, so the words around the number decide. */
    private static final Pattern VERSION =
            Pattern.compile(
                    "(?i)\\b(versions?|releases?|Culver|before|since|until|up to|of|with|from|to"
                            + "|by|in|runs?|that|if) "
                            + NUMBER
                            + "|\\("
                            + NUMBER
                            + "\\)|\\b"
                            + NUMBER
                            + " ((or|and) (earlier|older|later)|refuses)\\b");

    private static final Pattern RETIRED =
            Pattern.compile(
                    "(?i)\\b((mail|IMAP|JMAP|POP3) programs?|sick|pass(ed|ing) over|second sources?"
                            + "|giv(es?|ing) way|(is|are|as|been|not|stays) sound"
                            + "|sound (node|store)s?)\\b");

    private final SourceTree tree = SourceTree.here();

    @Test
    void usersPagesNameNoVersion() {
        assertNone(VERSION);
    }

    @Test
    void usersPagesHaveNoRetiredWords() {
        assertNone(RETIRED);
    }

    @Test
    void tellsVersionsFromFractions() {
        var page =
                new MarkdownPage(
                        List.of(
                                "Version 0.6 refuses it, as do nodes of",
                                "0.4. Memory (0.5). 0.3 or earlier",
                                "pauses of 0.1 to 30 seconds, in 0.1 s, with 0.3 GiB, of 0.25",
                                "| share of users | 0.3 |",
                                "[Release notes of 0.7](releases/0.7.md), `before 0.5`",
                                "**Status:** the release of 0.7"));
        assertEquals(
                List.of("Version 0.6", "of 0.4", "(0.5)", "0.3 or earlier"), found(VERSION, page));
    }

    @Test
    void findsRetiredWordsOnlyInProse() {
        var page =
                new MarkdownPage(
                        List.of(
                                "- A sick node is passed",
                                "  over until it is sound. Mail programs wait.",
                                "It prints `passed over`: see [this](sick-ones.md).",
                                "    mail programs load ada anew",
                                "Pictures, sound and video"));
        assertEquals(
                List.of("sick", "passed over", "is sound", "Mail programs"), found(RETIRED, page));
    }

    /** Code is exempt, as output that scripts read keeps its words. Phrases can span lines. */
    private static List<String> found(Pattern pattern, MarkdownPage page) {
        String prose =
                page.prose().stream()
                        .map(Line::text)
                        .map(line -> ABOUT_RELEASES.matcher(line).replaceAll("]"))
                        .map(line -> LINK_TARGET.matcher(line).replaceAll("").strip())
                        .collect(Collectors.joining(" "));
        return pattern.matcher(prose).results().map(it -> it.group()).toList();
    }

    /** The help texts of commands are printed as code, but are prose. */
    private MarkdownPage read(Path file) {
        if (!tree.name(file).startsWith("docs/reference/commands/")) {
            return MarkdownPage.read(file);
        }
        return new MarkdownPage(
                SourceTree.lines(file).stream()
                        .map(String::strip)
                        .filter(line -> !line.startsWith("```"))
                        .toList());
    }

    private void assertNone(Pattern pattern) {
        List<String> faults = new ArrayList<>();
        for (Path file : tree.markdownFiles()) {
            if (FOR_USERS.matcher(tree.name(file)).matches()) {
                found(pattern, read(file))
                        .forEach(words -> faults.add(tree.name(file) + ": " + words));
            }
        }
        assertEquals(List.of(), faults, () -> String.join("\n", faults));
    }
}
