package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver search}: its output and exit codes. */
@Tag("slow")
class SearchCommandTest {
    @TempDir private Path data;

    @Test
    void showsRebuildsAndVerifiesIndexes() throws IOException {
        Path message = data.resolve("one.eml");
        Files.writeString(message, "Subject: one\r\n\r\nHello.\r\n");
        try (CulverServer _ = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            Commands.addAccount(client, "bob");
            assertEquals(
                    0, Culver.run("import", "--data=" + data, "--account=ada", message.toString()));
            assertEquals(List.of("ada: rebuilt (1 messages)"), run(0, "rebuild", "ada"));
            List<String> shown = run(0, "status", "--all");
            assertTrue(
                    shown.get(0).matches("ada: index: up to change (\\d+) of \\1, 1 messages, .*"),
                    shown::toString);
            assertEquals("ada: copy: none", shown.get(1));
            assertTrue(shown.get(2).startsWith("bob: index: "), shown::toString);
            assertEquals(
                    List.of(
                            "ada: sound (1 messages, 0 more that are expunged)",
                            "bob: sound (0 messages, 0 more that are expunged)"),
                    run(0, "verify", "--all"));
            assertEquals(List.of(), run(1, "status", "nobody"));
        }
    }

    private List<String> run(int exit, String command, String which) {
        return Commands.run(exit, "search", command, "--data=" + data, which);
    }
}
