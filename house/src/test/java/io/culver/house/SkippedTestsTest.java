package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedTestsTest {
    private static final String ASSUMPTION =
            "<skipped>org.opentest4j.TestAbortedException: Assumption failed: %s\n\tat Some.where</skipped>";

    @TempDir private Path reports;

    /** Surefire's reports have no line for a factory whose own assumption fails. */
    @Test
    void noTestFactoryHasAnAssumption() {
        SourceTree tree = SourceTree.here();
        List<String> found = new ArrayList<>();
        for (Path file : tree.javaFiles()) {
            boolean isFactory = false;
            for (String line : SourceTree.lines(file)) {
                isFactory = line.equals("    @TestFactory") || (isFactory && !line.equals("    }"));
                if (isFactory && line.matches(".*\\b(assume\\w+|abort)\\(.*")) {
                    found.add(tree.name(file));
                }
            }
        }
        assertEquals(
                List.of(), found, "assume it in @BeforeAll, or in a method that the tests call");
    }

    @Test
    void eachLineOfTheListIsARegularExpression() {
        for (String line : SourceTree.lines(SourceTree.here().root().resolve(".ci/skips"))) {
            if (!line.startsWith("#")) {
                assertDoesNotThrow(() -> Pattern.compile(line), ".ci/skips: " + line);
            }
        }
    }

    @Test
    void aLineExplainsOnlyItsClassAndReason() throws IOException {
        write("Listed", ASSUMPTION.formatted("no TLS"));
        write("Other", ASSUMPTION.formatted("no TLS"));
        write("Any", ASSUMPTION.formatted("no SORT"));
        write("Longer", ASSUMPTION.formatted("no SORT=DISPLAY"));
        write("Off", "<skipped message='is @Disabled'/>");
        write("Silent", "<skipped/>");
        write("Passed", "");

        assertEquals(
                List.of(
                        "Longer.works: no SORT=DISPLAY",
                        "Off.works: is @Disabled",
                        "Other.works: no TLS",
                        "Silent.works: no reason"),
                SkippedTests.unexplained(
                        List.of("# Why (not", "", "Listed no TLS", "\\w+ no SORT"), reports));
    }

    @Test
    void aReportThatIsCutOffCouldHideASkip() throws IOException {
        write("Killed", "<cut");

        assertLinesMatch(
                List.of("Cannot read .*TEST-Killed.xml: .*"),
                SkippedTests.unexplained(List.of(), reports));
    }

    private void write(String name, String outcome) throws IOException {
        Files.writeString(
                reports.resolve("TEST-" + name + ".xml"),
                "<testsuite><testcase classname='some.%s' name='works'>%s</testcase></testsuite>"
                        .formatted(name, outcome));
    }
}
