package io.culver.standalone.transfer;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands with {@code --background}, and {@code culver task}. Mail comes from a second server. */
@Tag("slow")
class BackgroundCommandsTest {
    @TempDir private static Path folder;
    private static Path old;
    private static CulverServer source;
    private static SelfSignedCertificate certificate;

    @TempDir private Path data;
    private CulverServer server;
    private RewritingProxy proxy;

    /** Lets the proxy go on. */
    private final Semaphore resumed = new Semaphore(0);

    @BeforeAll
    static void fill() throws IOException {
        old = folder.resolve("old");
        certificate = SelfSignedCertificate.in(folder, Instant.now());
        source =
                Commands.serve(
                        old,
                        Map.of(
                                "culver.imap.tls-port",
                                0,
                                "culver.imap.certificate",
                                certificate.certificate().toString(),
                                "culver.imap.key",
                                certificate.key().toString()));
        add(old, "there");
        try (ImapClient client = Commands.logIn(source, "there")) {
            KeepUidsFixture.fill(client, "Work", "Zoo");
            KeepUidsFixture.append(client, "Zoo", "the last one");
        }
    }

    @AfterAll
    static void stopSource() {
        source.close();
    }

    @BeforeEach
    void start() throws IOException {
        server = Commands.serve(data, Commands.withCredentialKey());
        add(data, "here");
        proxy = new RewritingProxy(source.frontend().orElseThrow().address().orElseThrow());
    }

    @AfterEach
    void stop() throws IOException {
        resumed.release();
        proxy.close();
        server.close();
    }

    private static void add(Path data, String name) {
        try (AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, name);
        }
    }

    private static String culver(Path data, int exit, String... words) {
        return String.join(
                "\n",
                Commands.run(
                        exit,
                        Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                                .toArray(String[]::new)));
    }

    private static String background(Path data, String... words) {
        return culver(
                data,
                0,
                Stream.concat(Stream.of(words), Stream.of("--background")).toArray(String[]::new));
    }

    /** Runs a task to its end, and returns its number. */
    private static String done(Path data, String... words) {
        String task = background(data, words);
        culver(data, 0, "task", "wait", task);
        return task;
    }

    private String startImport(String... options) {
        Stream<String> words =
                Stream.of(
                        "import",
                        "--from=imap://127.0.0.1:" + proxy.port(),
                        "--insecure-plaintext",
                        "--user=there",
                        "--account=here",
                        "--password=" + Commands.PASSWORD);
        return background(data, Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    /** Returns when the server has fallen silent in the middle of the last folder. */
    private String importHalf(String... options) {
        proxy.rewrite(line -> {
            if (line.contains("The text of the last one")) {
                resumed.acquireUninterruptibly();
            }
            return line;
        });
        String task = startImport(options);
        eventually(resumed::hasQueuedThreads);
        proxy.rewrite(line -> line);
        return task;
    }

    private void assertHasAllMail(String account) {
        try (AdministrationClient there = AdministrationClient.open(old);
                AdministrationClient here = AdministrationClient.open(data)) {
            assertEquals(
                    AccountContent.of(there, "there").messages(),
                    AccountContent.of(here, account).messages());
        }
    }

    @Test
    void anImportGoesOnAfterARestart() throws IOException {
        String task = importHalf();
        assertEquals(task, startImport(), "as after a lost answer");
        KeepUidsFixture.assertHas(
                "has not ended yet",
                Commands.output(1, "task", "wait", task, "--seconds=0", "--data=" + data));
        server.close();
        server = Commands.serve(data, Commands.withCredentialKey());

        String shown = culver(data, 0, "task", "wait", task, "--json");
        KeepUidsFixture.assertHas("\"interruptions\":1", shown);
        assertFalse(shown.contains("\"existing\":0") || shown.contains(Commands.PASSWORD), shown);
        assertHasAllMail("here");
    }

    @Test
    void withoutAKeyItsPasswordIsNotStoredAndItIsStartedAgain() throws IOException {
        server.close();
        data = data.resolve("keyless");
        server = Commands.serve(data, Map.of());
        add(data, "here");
        String task = importHalf();
        server.close();
        server = Commands.serve(data, Map.of());

        KeepUidsFixture.assertHas("start the task again", culver(data, 1, "task", "wait", task));

        String shown = culver(data, 0, "task", "wait", startImport(), "--json");
        assertFalse(shown.contains("\"existing\":0"), shown);
        assertHasAllMail("here");
    }

    @Test
    void anImportFromASilentServerIsCancelled() {
        String task = importHalf();
        culver(data, 0, "task", "cancel", task);
        KeepUidsFixture.assertHas("state: cancelled", culver(data, 1, "task", "wait", task));
        assertTrue(
                culver(data, 0, "task", "list", "--state=cancelled")
                        .matches(task + "\t\\S+\tcancelled\timport here"));

        culver(data, 0, "task", "wait", startImport());
        assertHasAllMail("here");
    }

    @Test
    void anAccountKeepsItsUidsAcrossARestartAndIsOpened() throws IOException {
        String task = importHalf("--keep-uids");
        server.close();
        server = Commands.serve(data, Commands.withCredentialKey());
        culver(data, 0, "task", "wait", task);
        assertFalse(Files.exists(data.resolve("migration")), "any node can open it");

        KeepUidsFixture.assertHas(
                "\"opened\":1,\"refused\":0",
                culver(data, 0, "task", "show", done(data, "account", "open", "--all")));
        assertHasAllMail("here");
        assertEquals("", culver(data, 0, "account", "open", "--all"), "its password is gone");
    }

    @Test
    void aTaskTrustsOnlyTheCertificatesThatItIsGiven() {
        String from =
                "--from=imap://127.0.0.1:"
                        + source.frontend().orElseThrow().address().orElseThrow().getPort();
        String password = "--password=" + Commands.PASSWORD;
        String refused =
                background(data, "import", from, "--user=there", "--account=here", password);
        String reason = culver(data, 1, "task", "wait", refused);
        KeepUidsFixture.assertHas("reason: no secure connection", reason);
        KeepUidsFixture.assertHas("with --authority", reason);
        String authority = "--authority=" + certificate.certificate();
        done(data, "import", from, "--user=there", "--account=here", password, authority);
        assertHasAllMail("here");
        KeepUidsFixture.assertHas(
                "19 were there already",
                culver(
                        data,
                        0,
                        "import",
                        from,
                        "--user=there",
                        "--account=here",
                        password,
                        authority));
    }

    @Test
    void exportsAreImportedAgain() {
        for (String format : List.of("maildir", "mbox")) {
            String file = data.resolve(format + ".zip").toString();
            culver(
                    old,
                    0,
                    "task",
                    "download",
                    done(old, "export", "--account=there", "--format=" + format),
                    file);
            add(data, format);
            done(data, "import", "--account=" + format, file);
            assertHasAllMail(format);
        }
        String failed = background(data, "export", "--account=here", "--mailbox=None");
        KeepUidsFixture.assertHas(
                "reason: No such mailbox: None", culver(data, 1, "task", "wait", failed));
        Commands.refuses(
                "has no file",
                "task",
                "download",
                failed,
                data.resolve("none").toString(),
                "--data=" + data);
    }

    @Test
    void accountsArePackedUnpackedAndMoved() {
        String file = data.resolve("there.culver").toString();
        culver(old, 0, "task", "download", done(old, "account", "pack", "there"), file);
        done(data, "account", "unpack", file);
        assertHasAllMail("there");
        KeepUidsFixture.assertHas(
                "\"accounts\":2,\"messages\":19,\"differences\":0",
                culver(data, 0, "task", "show", done(data, "account", "verify", "--all")));
        KeepUidsFixture.assertHas(
                "\"finished\":\"there\"",
                culver(data, 0, "task", "show", done(data, "search", "rebuild", "there")));

        done(data, "account", "move", "here", "--to=" + old);
        Commands.logIn(source, "here").close();
        try (ImapClient client = Commands.logIn(server, "here")) {
            assertFalse(client.command("CREATE other").isOk());
            done(data, "account", "move", "here", "--cancel");
            client.command("CREATE other").orThrow();
        }
    }
}
