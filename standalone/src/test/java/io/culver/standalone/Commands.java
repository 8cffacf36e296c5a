package io.culver.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.runtime.memory.Heap;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs a server and commands of {@code culver} in this process. */
public final class Commands {
    public static final String PASSWORD = "correct horse";

    private Commands() {}

    /** Starts a server with all roles and the embedded store. */
    public static CulverServer serve(Path data) throws IOException {
        return serve(data, Map.of());
    }

    /** As {@link #serve(Path)}, with further settings. */
    public static CulverServer serve(Path data, Map<String, Object> more) throws IOException {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("culver.accounts.default-domain", "example.org");
        settings.putIfAbsent("culver.store", "embedded");
        settings.put("culver.data", data.toString());
        settings.put("culver.imap.port", 0);
        settings.put("culver.imap.insecure-plaintext-login", true);
        return CulverServer.start(Settings.of(settings));
    }

    /** The settings of a server that can import with {@code --keep-uids}. */
    public static Map<String, Object> withCredentialKey() {
        return Map.of("culver.mailbox.credential-keys", CredentialKey.FILE.toString());
    }

    /** Written at its first use. */
    private static final class CredentialKey {
        static final Path FILE = write();

        private static Path write() {
            try {
                Path file = Files.createTempFile("credential-keys", "");
                file.toFile().deleteOnExit();
                return Files.writeString(file, "Z".repeat(42) + "A=");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Starts a server on a restored backup, and opens it for a rehearsal. */
    public static CulverServer rehearse(Path data) throws IOException {
        CulverServer server = serve(data);
        run(0, "cluster", "adopt", "--rehearsal", "--data=" + data);
        return server;
    }

    @CanIgnoreReturnValue
    public static AccountId addAccount(AdministrationClient client, String login) {
        return client.addAccount(new LoginName(login), Secret.of(PASSWORD));
    }

    /** Connects to the front end, and logs in to an account of {@link #addAccount}. */
    public static ImapClient logIn(CulverServer server, String login) {
        var client = ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        client.login(login, PASSWORD).orThrow();
        return client;
    }

    /** Runs a command, checks its exit code, and returns the lines that it printed. */
    @CanIgnoreReturnValue
    public static List<String> run(int exit, String... arguments) {
        var output = new ByteArrayOutputStream();
        PrintStream before = System.out;
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            assertEquals(exit, exitOf(arguments), () -> output.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(before);
        }
        return output.toString(StandardCharsets.UTF_8).lines().toList();
    }

    /** Runs a command, checks its exit code, and returns what it printed on both outputs. */
    @CanIgnoreReturnValue
    public static String output(int exit, String... arguments) {
        var output = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            return String.join("\n", run(exit, arguments)) + "\n" + withoutLog(output);
        } catch (AssertionError otherCode) {
            throw new AssertionError(withoutLog(output), otherCode);
        } finally {
            System.setErr(before);
        }
    }

    private static String withoutLog(ByteArrayOutputStream output) {
        return output.toString(StandardCharsets.UTF_8).replaceAll("\\S+Z INFO .*\n", "");
    }

    /** Runs a command that must fail with one line on standard error that contains the text. */
    public static void refuses(String text, String... arguments) {
        var output = new ByteArrayOutputStream();
        PrintStream before = System.err;
        int exit;
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            exit = exitOf(arguments);
        } finally {
            System.setErr(before);
        }
        List<String> lines =
                output.toString(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("culver: "))
                        .toList();
        assertNotEquals(0, exit);
        assertEquals(1, lines.size(), () -> output.toString(StandardCharsets.UTF_8));
        assertTrue(lines.getFirst().contains(text), lines.getFirst());
    }

    /** Even a server that fails to start divides the heap, which later tests must not inherit. */
    private static int exitOf(String... arguments) {
        Heap before = Heap.ofThisProcess();
        try {
            return Culver.run(arguments);
        } finally {
            before.adopt();
        }
    }
}
