package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each table and each section of the registry stands in docs/internals/bounds.md, with what bounds
 * its rows and its tombstones.
 */
public class StoredBoundsTest {
    private static final Pattern ROW =
            Pattern.compile(
                    "^\\| `([^`]+)` \\|(?: `(\\w+)` \\|)? [^|]+ \\| [^|]+ \\|$", Pattern.MULTILINE);
    private static final Pattern TABLE = Pattern.compile("CREATE TABLE IF NOT EXISTS (\\w+)");
    private static final Pattern OPENING =
            Pattern.compile("new (Table<>|SlicedTable<>|NameList)\\(");

    /** They get their sections from others. */
    private static final Pattern GENERAL =
            Pattern.compile("Table|NameList|RecordCopy|\\w*Registry\\w*");

    static List<MatchResult> rows() {
        return ROW.matcher(read(Path.of("../docs/internals/bounds.md"))).results().toList();
    }

    /** The sections that match no row of the page, in which capitals stand for any text. */
    public static List<String> withoutBounds(Set<String> sections) {
        List<String> patterns =
                rows().stream()
                        .filter(it -> it.group(2) != null)
                        .map(it -> it.group(1).replaceAll("[A-Z]+", ".*"))
                        .toList();
        return sections.stream().filter(it -> patterns.stream().noneMatch(it::matches)).toList();
    }

    @Test
    void eachTableHasItsBounds() throws IOException {
        assertEquals(
                sources("storage").stream()
                        .flatMap(it -> TABLE.matcher(read(it)).results())
                        .map(it -> it.group(1))
                        .sorted()
                        .toList(),
                rows().stream()
                        .filter(it -> it.group(2) == null)
                        .map(it -> it.group(1))
                        .sorted()
                        .toList());
    }

    /** {@code DomainReadsTest} also checks the names of the sections that a running node uses. */
    @Test
    void eachClassThatOpensSectionsHasARowForEach() throws IOException {
        List<String> listed =
                rows().stream().flatMap(it -> Stream.ofNullable(it.group(2))).toList();
        Set<String> found = new TreeSet<>();
        for (Path file : sources("accounts", "mailbox-service", "mailbox-node", "standalone")) {
            String name = String.valueOf(file.getFileName()).replace(".java", "");
            String source = read(file);
            long opened =
                    Math.max(
                            OPENING.matcher(source).results().count(),
                            source.contains("Registry.Row") && source.contains("registry.add(")
                                    ? 1
                                    : 0);
            if (opened > 0 && !GENERAL.matcher(name).matches()) {
                found.add(name);
                assertTrue(
                        Collections.frequency(listed, name) >= opened,
                        name
                                + " opens "
                                + opened
                                + " kinds of sections; docs/internals/bounds.md needs a row for each");
            }
        }
        assertEquals(found, new TreeSet<>(listed));
    }

    private static List<Path> sources(String... modules) throws IOException {
        List<Path> all = new ArrayList<>();
        for (String module : modules) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main"))) {
                files.filter(it -> it.toString().matches(".*\\.(java|cql)")).forEach(all::add);
            }
        }
        return all;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
