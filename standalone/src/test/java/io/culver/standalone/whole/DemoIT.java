package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code culver demo}, used as it tells its users. */
@Execution(ExecutionMode.CONCURRENT)
class DemoIT {
    private static final Pattern DATA = Pattern.compile("The data of this demo is in (.*)");

    @Test
    void worksAsPrintedAndLeavesNothing() throws IOException, InterruptedException {
        assumeTrue(shell("command -v curl").contains("curl"), "curl is not installed");
        try (var demo =
                CulverProcess.start(
                        "demo", "--empty", "--port=0", "--tls-port=0", "--password=it's $1")) {
            String welcome = demo.output();
            assertFalse(welcome.contains(" INFO "), welcome);
            assertTrue(
                    welcome.matches("(?s).*LMTP +127.0.0.1:\\d+ takes mail for demo@localhost\n.*"),
                    welcome);

            List<String> commands = welcome.lines().filter(it -> it.contains("curl ")).toList();
            String replies = shell(commands.get(2));
            assertTrue(shell(commands.get(0)).contains("INBOX"));
            assertTrue(shell(commands.get(1)).contains("Subject: Hello"), replies);

            Path data = Path.of(DATA.matcher(welcome).results().findFirst().orElseThrow().group(1));
            Path audit = data.resolve("audit.log");
            assertTrue(welcome.contains("logged in " + audit + "\n"), welcome);
            assertTrue(Files.readString(audit).contains("Login succeeded"));
            assertEquals(
                    "rw-------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(audit)));
            assertFalse(demo.output().contains(" audit "), demo::output);

            assertFalse(welcome.contains("phone"), welcome);
            assertEquals("", CulverProcess.run("timeline", "show", "--data=" + data, "demo"));
            String link =
                    CulverProcess.run("account", "login-link", "--data=" + data, "demo").strip();
            assertTrue(
                    welcome.contains("Console   " + link.replaceFirst("login/link.*", "\n")), link);
            assertTrue(shell("curl -si '" + link + "'").startsWith("HTTP/1.1 200"), link);

            assertEquals(143, demo.stop());
            assertFalse(Files.exists(data));
        }
    }

    @Test
    void hasOneAccidentThatIsUndoneAsPrinted(@TempDir Path data)
            throws IOException, InterruptedException {
        String[] arguments = {
            "demo", "--port=0", "--tls-port=0", "--password=it's \"$1\"", "--data=" + data
        };
        List<String> commands;
        try (var demo = CulverProcess.start(arguments)) {
            assertTrue(
                    demo.output().contains("A phone has deleted 12 messages from Archive"),
                    demo::output);
            commands = timelineCommands(demo);
            demo.stop();
        }
        try (var demo = CulverProcess.start(arguments)) {
            assertEquals(commands, timelineCommands(demo));
            String rows = run(commands.get(0));
            assertTrue(rows.matches("\\S+ \\S+ deleted 12 \"Archive\" .*iPhone Mail.*\n"), rows);
            String result = run(commands.get(1));
            assertTrue(result.startsWith("Archive: 12 messages restored\n"), result);
            demo.stop();
        }
        try (var demo = CulverProcess.start(arguments)) {
            assertEquals(List.of(), timelineCommands(demo));
        }
    }

    private static List<String> timelineCommands(CulverProcess demo) {
        return demo.output().lines().filter(it -> it.startsWith("  ./culver timeline")).toList();
    }

    private static String run(String printed) throws IOException, InterruptedException {
        return CulverProcess.run(printed.replace("  ./culver ", "").split(" ", -1));
    }

    @Test
    @Proof
    void printsTheSamePasswordWithTheSameData(@TempDir Path data)
            throws IOException, InterruptedException {
        String first = passwordLine(data);
        assertTrue(first.matches("password +\\w{14}"), first);
        assertEquals(first, passwordLine(data));

        Files.delete(data.resolve("demo-password")); // as if --password had been given
        assertEquals("password  (as before)", passwordLine(data));
    }

    private static String passwordLine(Path data) throws IOException, InterruptedException {
        try (var demo =
                CulverProcess.start(
                        "demo", "--empty", "--port=0", "--tls-port=0", "--data=" + data)) {
            demo.stop();
            return demo.output()
                    .lines()
                    .map(String::strip)
                    .filter(it -> it.startsWith("password"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void leavesNothingIfItCannotStart(@TempDir Path folder)
            throws IOException, InterruptedException {
        try (var demo =
                CulverProcess.launch(
                        List.of("-Djava.io.tmpdir=" + folder), "demo", "--port=70000")) {
            assertEquals(1, demo.exit(), demo::output);
            try (var left = Files.list(folder)) {
                assertEquals(
                        List.of(),
                        left.filter(it -> it.toString().contains("culver-demo")).toList());
            }
        }
    }

    private static String shell(String command) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
