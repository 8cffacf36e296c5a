package io.culver.standalone.server;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.disk.OpenFiles;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the disk has of mail while it arrives or leaves. Only a plain store shows its words. */
@Tag("slow")
@Timeout(300)
class MailInPassingTest {
    private static final String WORD = "zqxkvbwrtplmn";

    @TempDir private Path folder;
    private final Closers closers = new Closers();
    private final Map<String, Object> common = new HashMap<>();

    @AfterEach
    void stop() {
        closers.close();
    }

    private CulverServer start(String role, Map<String, Object> own) throws IOException {
        Map<String, Object> all = new HashMap<>(common);
        all.putAll(own);
        all.putAll(Map.of("culver.role", role, "culver.data", folder.resolve(role).toString()));
        return closers.add(CulverServer.start(Settings.of(all)));
    }

    /** Returns the process that takes deliveries. Only that with the store has the master key. */
    private CulverServer serve(String role, boolean hasKey) throws IOException {
        int port = ReservedPort.next();
        common.putAll(
                Map.of(
                        "culver.store",
                        "embedded",
                        "culver.warm-up",
                        false,
                        "culver.imap.port",
                        0,
                        "culver.imap.insecure-plaintext-login",
                        true,
                        "culver.lmtp.enabled",
                        true,
                        "culver.lmtp.port",
                        0));
        common.putAll(
                Map.of(
                        "culver.accounts.default-domain",
                        "example.org",
                        "culver.mailbox.port",
                        port,
                        "culver.mailbox.target",
                        "127.0.0.1:" + port,
                        "culver.mailbox.successor-time",
                        "0s",
                        "culver.search.target",
                        "127.0.0.1:" + ReservedPort.next()));
        Path key = Files.writeString(folder.resolve("key"), "Z".repeat(42) + "A=");
        CulverServer node =
                start(role, Map.of("culver.mailbox.master-keys", hasKey ? key.toString() : ""));
        try (var administration = AdministrationClient.open(folder.resolve(role))) {
            Commands.addAccount(administration, "ada");
        }
        return role.equals("all") ? node : start("lmtp", Map.of());
    }

    private static String awaitFile(Path directory) {
        var found = new AtomicReference<List<String>>(List.of());
        eventually(() -> !found.updateAndGet(_ -> large(directory)).isEmpty());
        return found.get().getFirst();
    }

    private static List<String> large(Path directory) {
        return OpenFiles.below(directory).stream().filter(it -> it.length() > 10_000).toList();
    }

    private static boolean isPlainWhileItArrives(CulverServer server, Path incoming)
            throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<ada@example.org>\nS: 250");
            mta.play("C: DATA\nS: 354");
            mta.send("Subject: large\r\n\r\n" + (WORD + "\r\n").repeat(40_000));
            boolean isPlain = awaitFile(incoming).contains(WORD);
            mta.send(".\r\n");
            assertEquals("250 2.0.0 Delivered", mta.reply());
            eventually(() -> OpenFiles.below(incoming).isEmpty());
            return isPlain;
        }
    }

    @ParameterizedTest
    @CsvSource({"all, false", "all, true", "mailbox, false", "mailbox, true"})
    void aLargeDelivery(String role, boolean hasKey) throws IOException {
        CulverServer server = serve(role, hasKey);
        Path incoming = folder.resolve(role.equals("all") ? role : "lmtp").resolve("incoming");
        if (hasKey) {
            assertFalse(isPlainWhileItArrives(server, incoming));
        } else {
            eventually(() -> assertDoesNotThrow(() -> isPlainWhileItArrives(server, incoming)));
        }
        Commands.run(0, "account", "verify", "--content", "ada", "--data=" + folder.resolve(role));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportAndAnExport(boolean hasKey) throws Exception {
        var _ = serve("all", hasKey);
        String data = "--data=" + folder.resolve("all");
        Path scratch = folder.resolve("all/scratch");
        String mbox =
                IntStream.range(0, 1_000)
                        .mapToObj(it ->
                                "From a@example.org Mon Jan  1 00:00:00 2024\nSubject: %s\n\n%s\n\n"
                                        .formatted(it, WORD))
                        .collect(Collectors.joining());
        Path file = Files.writeString(folder.resolve("old.mbox"), mbox);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var seen = threads.submit(() -> awaitFile(scratch));
            runTask(data, "import", file.toString());
            assertEquals(!hasKey, seen.get().contains(WORD));
        }

        // An export that needed this directory would fail.
        Files.delete(scratch);
        Files.createFile(scratch);
        String result = runTask(data, "export", "--format=maildir");
        assertTrue(result.contains("\"messages\":1000"), result);
    }

    private static String runTask(String data, String command, String argument) {
        String task =
                Commands.run(0, command, "--background", "--account=ada", data, argument)
                        .getFirst();
        return Commands.run(0, "task", "wait", task, data).toString();
    }
}
