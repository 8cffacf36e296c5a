package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedTestsTest {
    @TempDir private Path reports;

    @Test
    void showsTheLogsOfFailedTestsOnly() throws IOException {
        write(
                """
                <testcase classname='A' name='passes'><system-out>noise</system-out></testcase>
                <testcase classname='A' name='fails'><failure message='wrong'/>
                  <system-out>first\nsecond</system-out><system-err>third</system-err></testcase>
                <testcase classname='A' name='throws'><error type='Bug'/></testcase>
                """);

        assertEquals(
                List.of(
                        "A.fails failed: wrong",
                        "    first",
                        "    second",
                        "    third",
                        "A.throws failed: Bug"),
                FailedTests.logs(reports));
    }

    @Test
    void keepsTheEndOfALongLog() throws IOException {
        write(
                "<testcase classname='A' name='fails'><failure message='wrong'/><system-out>%s</system-out></testcase>"
                        .formatted("early\n".repeat(5) + "late\n".repeat(FailedTests.LINES)));

        assertLinesMatch(
                List.of(
                        "A.fails failed: wrong",
                        "    \\(5 earlier lines are in .*TEST-A.xml\\)",
                        "    late",
                        ">> " + (FailedTests.LINES - 1) + " >>"),
                FailedTests.logs(reports));
    }

    private void write(String tests) throws IOException {
        Files.writeString(reports.resolve("TEST-A.xml"), "<testsuite>" + tests + "</testsuite>");
    }
}
