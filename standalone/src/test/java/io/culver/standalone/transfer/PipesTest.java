package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.Culver;
import io.culver.standalone.server.CulverServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose files are standard input and output, as with {@code kubectl exec}. */
@Tag("slow")
class PipesTest {
    @TempDir private static Path data;
    private static CulverServer server;

    @BeforeAll
    static void start() throws IOException {
        server = Commands.serve(data);
    }

    @AfterAll
    static void stop() {
        server.close();
        assertFalse(Files.exists(Path.of("-")));
    }

    private static int run(byte[] input, OutputStream output, String line) {
        InputStream in = System.in;
        PrintStream out = System.out;
        System.setIn(new ByteArrayInputStream(input));
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            return Culver.run((line + " --data=" + data).split(" ", -1));
        } finally {
            System.setIn(in);
            System.setOut(out);
        }
    }

    private static byte[] octets(byte[] input, String line) {
        var output = new ByteArrayOutputStream();
        assertEquals(0, run(input, output, line), line);
        return output.toByteArray();
    }

    private static String text(String input, String line) {
        return new String(
                        octets(input.getBytes(StandardCharsets.UTF_8), line),
                        StandardCharsets.UTF_8)
                .strip();
    }

    private static void addWithMail(String account) {
        text(Commands.PASSWORD, "account add " + account + " --password-file -");
        String mbox =
                IntStream.range(0, 3)
                        .mapToObj(i ->
                                "From b@example.net Thu Jan  1 00:00:00 2026\nSubject: "
                                        + i
                                        + "\n\nText\n\n")
                        .collect(Collectors.joining());
        text(mbox, "import - --account " + account);
        assertHasMail(account);
    }

    private static void assertHasMail(String account) {
        try (var imap = Commands.logIn(server, account)) {
            String status = imap.command("STATUS INBOX (MESSAGES)").untagged().getFirst().text();
            assertTrue(status.contains("MESSAGES 3"), status);
        }
    }

    @Test
    void anExportGoesOutAndComesBack() {
        addWithMail("ada");
        String task = text("", "export --account ada --background");
        text("", "task wait " + task);
        byte[] zip = octets(new byte[0], "task download " + task + " -");
        assertFalse(new String(zip, StandardCharsets.ISO_8859_1).contains("written to"));

        text(Commands.PASSWORD, "account add bob --password-file -");
        octets(zip, "import - --account bob");
        assertHasMail("bob");
    }

    @Test
    void aPackGoesOutAndComesBackOnlyIfItIsWhole() {
        addWithMail("cyd");
        byte[] pack = octets(new byte[0], "account pack cyd -");
        text("", "account delete cyd");

        assertEquals(
                1,
                run(
                        Arrays.copyOf(pack, pack.length / 2),
                        OutputStream.nullOutputStream(),
                        "account unpack - --replace"));
        octets(pack, "account unpack - --replace");
        assertHasMail("cyd");
    }

    @Test
    void aBrokenPipeFails() throws IOException {
        addWithMail("dan");
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        assertEquals(1, run(new byte[0], closed, "account pack dan -"));
    }

    @Test
    void aDirectoryCannotBeAPipe() {
        assertEquals(
                2, run(new byte[0], OutputStream.nullOutputStream(), "export --account ada -"));
    }

    @Test
    void theExitCodeFollowsTheVerdict() {
        assertEquals("OK: users are served, and nothing is missing", text("", "cluster check"));
        assertTrue(
                Commands.run(3, "cluster", "check", "--data=" + data.resolve("none"))
                        .getFirst()
                        .startsWith("UNKNOWN: "));
    }

    @Test
    void anEmptyInputIsRefusedAndKeepsTheScript() {
        addWithMail("eve");
        text("keep;", "sieve put eve s -");

        assertEquals(1, run(new byte[0], OutputStream.nullOutputStream(), "sieve put eve s -"));
        assertEquals(
                1, run(new byte[0], OutputStream.nullOutputStream(), "import - --account eve"));
        assertEquals("keep;", text("", "sieve get eve s"));
    }
}
