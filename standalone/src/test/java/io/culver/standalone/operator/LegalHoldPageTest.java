package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/operating/legal-hold.md word for word. A comment behind a command is a part of its
 * output.
 */
@Tag("slow")
class LegalHoldPageTest {
    @TempDir private Path data;
    private String token = "";

    @Test
    void anOperatorFollowsThePage() throws IOException, InterruptedException {
        try (CulverServer server =
                        Commands.serve(
                                data, Map.of("culver.http.enabled", true, "culver.http.port", 0));
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada@example.org");
            for (String line : Files.readAllLines(Path.of("../docs/operating/legal-hold.md"))) {
                if (line.startsWith("    ")) {
                    follow(
                            line.strip()
                                    .replace(":1443", ":" + server.http().orElseThrow().getPort()));
                }
            }
            assertPrints("approved by counsel", 0, "hold show order-17");
            assertPrints("\"released\":1", 0, "hold list --json");

            Commands.addAccount(client, "bob@example.org");
            assertPrints("", 0, "account delete bob@example.org --now");
            assertPrints("too late for bob@example.org", 1, "hold add order-18 bob@example.org");
            assertPrints("\"tooLate\":true", 1, "hold add order-18 bob@example.org --json");
            assertPrints("has the name eve", 1, "hold add order-18 ada@example.org eve");
        }
    }

    private void follow(String line) throws IOException, InterruptedException {
        String[] parts = line.split(" +# ", 2);
        String expected = parts.length == 2 ? parts[1] : "";
        if (line.startsWith("TOKEN=")) {
            token =
                    Commands.run(0, words(line.substring(line.indexOf(' ') + 1, line.indexOf(')'))))
                            .getLast();
        } else if (line.startsWith("./culver ")) {
            assertPrints(
                    expected,
                    expected.contains("waits") ? 1 : 0,
                    parts[0].substring("./culver ".length()));
        } else {
            var shell =
                    new ProcessBuilder(
                                    "sh", "-c", line.replace("curl ", "curl -sSf --noproxy '*' "))
                            .directory(data.toFile())
                            .redirectErrorStream(true);
            shell.environment().put("TOKEN", token);
            Process process = shell.start();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.waitFor(), line + "\n" + output);
            assertTrue(output.contains(expected), output);
        }
    }

    private void assertPrints(String text, int exit, String command) {
        String output = Commands.output(exit, words(command));

        assertTrue(output.contains(text), command + "\n" + output);
    }

    private String[] words(String command) {
        return Stream.concat(
                        Stream.of(command.split(" ", -1)), Stream.of("--data", data.toString()))
                .toArray(String[]::new);
    }
}
