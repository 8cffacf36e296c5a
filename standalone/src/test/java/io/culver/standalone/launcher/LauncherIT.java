package io.culver.standalone.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.Commands;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code culver} in an environment without a locale. */
@Execution(ExecutionMode.CONCURRENT)
class LauncherIT {
    private static final String PASSWORD = "Gr\u00FC\u00DFe 5\u20AC";

    @TempDir private Path data;

    @Test
    void acceptsArgumentsInUtf8WithoutALocale() throws IOException, InterruptedException {
        try (CulverServer server = Commands.serve(data)) {
            // The shell makes the octets, because this JVM may have no UTF-8 locale itself.
            var launcher =
                    new ProcessBuilder(
                            "sh",
                            "-c",
                            "../culver account add --data=\"$0\" --password=\"$(printf"
                                    + " 'Gr\\303\\274\\303\\237e 5\\342\\202\\254')\""
                                    + " \"$(printf 'j\\303\\266rg')\"",
                            data.toString());
            launcher.environment().keySet().removeIf(name -> name.startsWith("LC_"));
            launcher.environment().put("LANG", "C");
            assertEquals(0, launcher.inheritIO().start().waitFor());

            try (var client =
                    ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
                client.read();
                String plain = "\0j\u00F6rg\0" + PASSWORD;
                String initial =
                        Base64.getEncoder().encodeToString(plain.getBytes(StandardCharsets.UTF_8));
                client.command("AUTHENTICATE PLAIN " + initial).orThrow();
            }
        }
    }

    /** A server that still runs has mapped the record of the version before. */
    @Test
    void leavesTheRecordThatAServerUses() throws IOException, InterruptedException {
        Path cache = Files.writeString(data.resolve("culver.aot"), "in use");
        Path mapped = Files.createLink(data.resolve("mapped"), cache);
        Path jar = Files.writeString(data.resolve("culver.jar"), "new");
        Files.setLastModifiedTime(cache, FileTime.fromMillis(0));
        String script =
                "jar=$0 cache=$1 java=true natives=; . ../deploy/archive/launch.sh; train 0";
        var shell =
                new ProcessBuilder("sh", "-euc", script, jar.toString(), cache.toString())
                        .inheritIO();
        assertEquals(0, shell.start().waitFor());
        assertEquals("", Files.readString(cache));
        assertEquals("in use", Files.readString(mapped));
    }

    /** Only a server with all roles and the embedded store saves memory at the expense of speed. */
    @ParameterizedTest
    @CsvSource({
        "culver: {role: mailbox}, 0",
        "culver: {store: cassandra}, 0",
        "'culver: {store: embedded, cassandra: {keyspace: mail}}', 1",
        "'culver:\n  role: \"search\"', 0",
        "'culver:\n  role: all # or mailbox', 1",
        "'culver:\n  # role: mailbox\n', 1",
    })
    void findsTheRoleInTheConfiguration(String config, int expected)
            throws IOException, InterruptedException {
        Path file = Files.writeString(data.resolve("culver.yml"), config);
        String script = ". ../deploy/archive/launch.sh; is_node serve --config \"$0\"";
        var shell = new ProcessBuilder("sh", "-euc", script, file.toString()).inheritIO();
        assertEquals(expected, shell.start().waitFor());
    }
}
