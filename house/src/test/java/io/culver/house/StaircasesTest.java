package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * No line of the product is indented by 48 columns or more. The file {@code house/staircases.txt}
 * lists the older files that have such lines, with their number. It may only shrink.
 */
class StaircasesTest {
    private static final Pattern TOO_DEEP = Pattern.compile(" {48,}\\S.*");
    private static final Pattern PRODUCT =
            Pattern.compile("(?!(perf|faults|testkit|house)/).*/src/main/java/.*");

    /** The sum of the list's numbers. Lower it with the list; never raise it. */
    private static final long LISTED_LINES = 285;

    private final SourceTree tree = SourceTree.here();

    @Test
    void noFileHasMoreDeepLinesThanListed() {
        Map<String, Long> listed = listed();
        List<String> faults = new ArrayList<>();
        found().forEach((file, lines) -> {
            if (lines > listed.getOrDefault(file, 0L)) {
                faults.add(file + ": " + lines + " deep lines; name the steps, or use a loop");
            }
        });
        assertEquals("", String.join("\n", faults));
    }

    @Test
    void theListOnlyShrinks() {
        Map<String, Long> found = found();
        List<String> outdated = new ArrayList<>();
        listed().forEach((file, lines) -> {
            long left = found.getOrDefault(file, 0L);
            if (left < lines) {
                outdated.add(file + (left == 0 ? ": take it off the list" : ": list " + left));
            }
        });
        assertEquals("", String.join("\n", outdated));
        assertEquals(LISTED_LINES, listed().values().stream().mapToLong(Long::longValue).sum());
    }

    private Map<String, Long> found() {
        Map<String, Long> found = new TreeMap<>();
        for (Path file : tree.javaFiles()) {
            if (PRODUCT.matcher(tree.name(file)).matches()) {
                long deep =
                        SourceTree.lines(file).stream().filter(TOO_DEEP.asMatchPredicate()).count();
                found.put(tree.name(file), deep);
            }
        }
        return found;
    }

    private Map<String, Long> listed() {
        Map<String, Long> listed = new TreeMap<>();
        for (String line : SourceTree.lines(tree.root().resolve("house/staircases.txt"))) {
            String[] fileAndLines = line.split(" ", 2);
            listed.put(fileAndLines[0], Long.valueOf(fileAndLines[1]));
        }
        return listed;
    }
}
