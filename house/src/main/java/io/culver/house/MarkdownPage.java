package io.culver.house;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A page of the documentation. */
record MarkdownPage(List<String> lines) {
    private static final Pattern CODE = Pattern.compile("`[^`]*`");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("#+ (.*)");
    private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\"></a>");

    /** A line by its number in the page, from 1. */
    record Line(int number, String text) {}

    MarkdownPage {
        lines = List.copyOf(lines);
    }

    static MarkdownPage read(Path file) {
        return new MarkdownPage(SourceTree.lines(file));
    }

    List<Line> numbered() {
        return IntStream.range(0, lines.size())
                .mapToObj(i -> new Line(i + 1, lines.get(i)))
                .toList();
    }

    /** The lines outside code: commands and examples may contain anything. */
    List<Line> prose() {
        List<Line> prose = new ArrayList<>();
        boolean isCode = false;
        for (Line line : numbered()) {
            if (line.text().stripLeading().startsWith("```")) {
                isCode = !isCode;
            } else if (!isCode && !line.text().startsWith("    ")) {
                prose.add(new Line(line.number(), CODE.matcher(line.text()).replaceAll("``")));
            }
        }
        return prose;
    }

    /** Each Java example, without indentation and empty lines. */
    List<List<String>> javaExamples() {
        List<List<String>> examples = new ArrayList<>();
        List<String> example = new ArrayList<>();
        boolean isJava = false;
        for (String line : lines) {
            String text = line.strip();
            if (isJava && text.equals("```")) {
                examples.add(List.copyOf(example));
                example.clear();
                isJava = false;
            } else if (isJava && !text.isEmpty()) {
                example.add(text);
            }
            isJava |= text.equals("```java");
        }
        return examples;
    }

    long titles() {
        return prose().stream().filter(line -> line.text().startsWith("# ")).count();
    }

    /** The anchors of the headings, as GitHub generates them. */
    Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        for (String line : lines) {
            ANCHOR.matcher(line).results().forEach(it -> anchors.add(it.group(1)));
            var heading = HEADING.matcher(line);
            if (heading.matches()) {
                anchors.add(
                        heading.group(1)
                                .toLowerCase(Locale.ROOT)
                                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                                .replace(' ', '-'));
            }
        }
        return anchors;
    }

    /** Links to files of the project and to headings. */
    List<String> links() {
        return prose().stream()
                .flatMap(line -> LINK.matcher(line.text()).results())
                .map((MatchResult link) -> link.group(1))
                .filter(target -> !target.contains("://"))
                .toList();
    }
}
