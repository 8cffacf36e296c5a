package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestTimesTest {
    @TempDir private Path reports;

    @Test
    void namesWhatIsSlow() throws IOException {
        write("readme", "Quick", 10, "");
        write("readme", "Growing", 11.2, "");
        write("slow", "Growing", 1200, "");

        assertEquals(
                """
                The slowest test classes:
                  1200 s  Growing (slow)
                    11 s  Growing (readme)
                    10 s  Quick (readme)
                Above ten seconds in ./mvnw verify; make them faster, or tag them "slow":
                    11 s  Growing (readme)\
                """,
                String.join("\n", TestTimes.report(reports)));
    }

    @Test
    void listsTwentyClassesAndNamesAReportThatIsCutOff() throws IOException {
        for (int i = 1; i <= 25; i++) {
            write("slow", "Class" + i, i, "");
        }
        write("slow", "Killed", 99, "<cut");

        assertLinesMatch(
                List.of(
                        "Cannot read .*TEST-Killed.xml: .*",
                        "The slowest test classes:",
                        "    25 s  Class25 (slow)",
                        ">> 18 >>",
                        "     6 s  Class6 (slow)"),
                TestTimes.report(reports));
    }

    private void write(String step, String name, double seconds, String outcome)
            throws IOException {
        Path folder = Files.createDirectories(reports.resolve(step).resolve("module"));
        Files.writeString(
                folder.resolve("TEST-" + name + ".xml"),
                "<testsuite name='%s' time='%s'><testcase>%s</testcase></testsuite>"
                        .formatted(name, seconds, outcome));
    }
}
