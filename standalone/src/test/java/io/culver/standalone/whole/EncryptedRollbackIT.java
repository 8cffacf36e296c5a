package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.codec.SealingKey;
import io.culver.testkit.AttachedFile;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.WebhookServer;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * In an encrypted cluster of the last release, one mailbox node is upgraded, writes, rotates, and
 * is rolled back. Each front end uses only the mailbox node of its version.
 */
@Proof
@Timeout(1800)
class EncryptedRollbackIT {
    private static final String KEYSPACE = "encrypted_rollback";
    private static final String FIRST_KEY = "Y".repeat(42) + "A=";
    private static final String SECOND_KEY = "Z".repeat(42) + "A=";

    /** Long enough for the format of chunks that decodes base64. */
    private static final byte[] FILE = AttachedFile.of(300_000);

    private final int staying = CulverProcess.freePort();
    private final int upgraded = CulverProcess.freePort();
    private final CassandraNode cassandra = CassandraNode.shared();

    /** Stands for a push service. It has no TLS, so the subscriptions stay unverified. */
    private final WebhookServer pushes = new WebhookServer((_, _) -> 201);

    @TempDir private Path folder;
    private Path release;
    private Path keys;
    private Cluster cluster;

    private record FrontEnd(CulverProcess process, int imap, int jmap) {}

    /**
     * What the upgraded node has written for an account, whose name is also its marker word.
     *
     * @param file the key of an administrator's upload
     * @param blob the id of the user's upload
     */
    private record Written(String name, String task, String file, String blob) {}

    @BeforeEach
    void prepare() throws IOException, InterruptedException {
        release = EarlierVersion.last().checkout();
        keys = Files.write(folder.resolve("master-keys"), List.of(FIRST_KEY));
        cluster = new Cluster(folder, cassandra, KEYSPACE);
        pushes.start();
    }

    @AfterEach
    void stop() {
        cluster.close();
        pushes.close();
    }

    @Test
    void theLastReleaseReadsAllThatThisVersionHasWritten() throws Exception {
        Cluster.Program last = arguments -> CulverProcess.startIn(release, arguments);
        startMailbox(last, staying);
        cluster.configure("");
        cluster.startSearch(staying);
        FrontEnd earlier = startFrontEnd(last, staying);
        CulverProcess node = startMailbox(CulverProcess::start, upgraded);
        FrontEnd later = startFrontEnd(CulverProcess::start, upgraded);

        List<Written> all = new ArrayList<>(List.of(write("ada", later)));
        rotate();
        all.add(write("bob", later));
        assertRetirementIsRefused(all.getFirst());
        for (Written it : all) {
            assertIsRead(it, staying, earlier);
            assertFinds(it.name, later);
        }

        later.process.stop();
        node.stop();
        startMailbox(last, upgraded);
        for (Written it : all) {
            assertIsRead(it, upgraded, earlier);
        }
        String status = runLast("encryption", "status");
        assertHas("accounts with plain data: 0 of 3", status);
        assertHas("older master key, not retired: " + fingerprint(FIRST_KEY), status);
        runLast("account", "verify", "--all", "--content");
    }

    @CanIgnoreReturnValue
    private CulverProcess startMailbox(Cluster.Program version, int port)
            throws IOException, InterruptedException {
        cluster.use(version);
        cluster.route(List.of(staying, upgraded));
        cluster.configure(
                String.join(
                        "\n  ",
                        "mailbox.master-keys: " + keys,
                        "mailbox.encrypt-new-store: true",
                        "http.private-targets: 127.0.0.1"));
        return cluster.startMailbox(port);
    }

    private FrontEnd startFrontEnd(Cluster.Program version, int node)
            throws IOException, InterruptedException {
        int imap = CulverProcess.freePort();
        int jmap = CulverProcess.freePort();
        cluster.use(version);
        cluster.route(List.of(node));
        cluster.configure("jmap: {enabled: true, port: %s}".formatted(jmap));
        return new FrontEnd(cluster.startFrontend(node, imap), imap, jmap);
    }

    private Written write(String name, FrontEnd frontEnd) throws Exception {
        Commands.run(
                0,
                "account",
                "add",
                name,
                "--password=" + CulverProcess.PASSWORD,
                "--data=" + data(upgraded));
        run(0, upgraded, "account person %s Person%1$s".formatted(name));
        run(0, upgraded, "account app-password add %s device%1$s".formatted(name));
        try (ImapClient client = ImapClient.connect(CulverProcess.loopback(frontEnd.imap))) {
            client.read();
            client.command("ID (\"name\" \"program%s\")".formatted(name)).orThrow();
            client.login(name, CulverProcess.PASSWORD).orThrow();
            client.append("INBOX", FILE).orThrow();
            client.append("INBOX", ("Subject: Text\r\n\r\nword" + name).getBytes(UTF_8)).orThrow();
        }
        var user = new JmapLogin(frontEnd.jmap, name);
        String subscription =
                """
                {"create": {"a": {"deviceClientId": "phone%s", "url": "https://127.0.0.1:%s/"}}}
                """
                        .formatted(name, pushes.address().getPort());
        assertHas("\"id\"", user.call("PushSubscription/set", subscription).toString());
        String task = run(0, upgraded, "export --background --account=" + name).strip();
        run(0, upgraded, "task wait " + task);
        try (AdministrationClient client = AdministrationClient.open(data(upgraded))) {
            var content = new ByteArrayInputStream(("file" + name).getBytes(UTF_8));
            String file = client.operations().upload("note.txt", content).value();
            return new Written(name, task, file, user.upload("blob" + name));
        }
    }

    private void rotate() throws IOException {
        List<String> both = List.of(SECOND_KEY, FIRST_KEY);
        Files.move(Files.write(folder.resolve("new"), both), keys, StandardCopyOption.ATOMIC_MOVE);
        Path safeCopy = Files.write(folder.resolve("safe-copy"), both);
        run(0, upgraded, "encryption rotate --safe-copy=" + safeCopy);
    }

    private void assertRetirementIsRefused(Written beforeRotation) {
        var config =
                CassandraConfig.of(List.of(cassandra.contactPoint()), cassandra.datacenter())
                        .withKeyspace(KEYSPACE, 1);
        try (Store store =
                CassandraStore.open(config, OpenTelemetry.noop(), new SimpleMeterRegistry())) {
            new LastBackup(Instant.now()).writeTo(store.accounts().registry());
        }
        String refusal = run(1, upgraded, "encryption retire " + fingerprint(FIRST_KEY));
        assertHas("until the upgrade is finalized", refusal);
        assertHas("task " + beforeRotation.task, refusal);
    }

    /** The node and the front end are of the last release. */
    private void assertIsRead(Written it, int node, FrontEnd frontEnd) throws Exception {
        String name = it.name;
        try (ImapClient client = Load.logIn(frontEnd.imap, name)) {
            client.command("EXAMINE INBOX").orThrow();
            var fetched = client.command("FETCH 1 BODY[]").orThrow().untagged();
            assertEquals(new String(FILE, UTF_8), new String(fetched.getFirst().literal(), UTF_8));
        }
        assertFinds(name, frontEnd);
        var user = new JmapLogin(frontEnd.jmap, name);
        assertEquals("blob" + name, user.download(it.blob));
        assertHas("phone" + name, user.call("PushSubscription/get", "{}").toString());

        assertHas("Person" + name, run(0, node, "account show " + name));
        assertHas(name, run(0, node, "account find Person" + name).replace("Person" + name, ""));
        assertHas("device" + name, run(0, node, "account app-password list " + name));
        eventually(() -> run(0, node, "account logins " + name).contains("program" + name));
        assertFilesAreRead(it, node);
    }

    private void assertFilesAreRead(Written it, int node) throws IOException {
        Path export = folder.resolve(it.name + node + ".zip");
        run(0, node, "task download %s %s".formatted(it.task, export));
        try (var zip = new ZipFile(export.toFile())) {
            var mail = new ByteArrayOutputStream();
            for (ZipEntry entry : zip.stream().toList()) {
                zip.getInputStream(entry).transferTo(mail);
            }
            assertTrue(mail.toString(UTF_8).contains("word" + it.name), "the export lacks mail");
        }
        try (AdministrationClient client = AdministrationClient.open(data(node))) {
            var content = new ByteArrayOutputStream();
            client.operations().download(it.file).writeTo(content);
            assertEquals("file" + it.name, content.toString(UTF_8));
        }
    }

    /** Only a search node, here that of the last release, can answer a fuzzy search. */
    private static void assertFinds(String name, FrontEnd frontEnd) {
        try (ImapClient client = Load.logIn(frontEnd.imap, name)) {
            client.command("EXAMINE INBOX").orThrow();
            var found = client.command("SEARCH FUZZY BODY word" + name).orThrow().untagged();
            assertEquals("* SEARCH 2", found.getFirst().text().strip());
        }
    }

    private static String fingerprint(String key) {
        return new SealingKey(Base64.getDecoder().decode(key)).fingerprint();
    }

    private Path data(int node) {
        return Cluster.data(folder, "mailbox", node, 0);
    }

    @CanIgnoreReturnValue
    private String run(int exit, int node, String command) {
        return Commands.output(exit, (command + " --data=" + data(node)).split(" ", -1));
    }

    /** With the command line of the last release, at the node that was rolled back. */
    @CanIgnoreReturnValue
    private String runLast(String... command) throws IOException, InterruptedException {
        Stream<String> words =
                Stream.concat(Stream.of(command), Stream.of("--data=" + data(upgraded)));
        return CulverProcess.runIn(release, words.toArray(String[]::new));
    }

    private static void assertHas(String words, String output) {
        assertTrue(output.contains(words), output);
    }
}
