package io.culver.standalone.past;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.transfer.ExportMail;
import io.culver.node.feature.transfer.ImportMail;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.task.AwaitTask;
import io.culver.node.frame.task.Task;
import io.culver.node.frame.task.TaskState;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the encrypted stores in {@code src/test/past}. Their version was killed while it had
 * finished, running and waiting tasks, and uploads. Those expire, so the server's clock is set
 * back. {@code -Dpast=COMMIT} writes those of one version again.
 */
@Execution(ExecutionMode.CONCURRENT)
class PastEncryptionIT {
    private static final LoginName ALICE = new LoginName(PastMail.ALICE);
    private static final LoginName BOB = new LoginName(PastMail.BOB);
    private static final String FILE = "A file of the HTTP API.\n";
    private static final String BLOB = "A blob of JMAP.\n";

    /** Only two of them run at once. */
    private static final int IMPORTS = 5;

    private static final int IMPORTED = 100;

    /** After this time, a node takes the tasks of a dead one without waiting. */
    private static final Duration OUTAGE = Duration.ofMinutes(5);

    @TempDir private Path folder;
    private final int jmapPort = CulverProcess.freePort();

    /**
     * What the version has left in its store.
     *
     * @param export the number of a finished task
     * @param exportChecksum the CRC-32 of its file
     * @param imports the numbers of open tasks, in the order of their start
     * @param file the key of an uploaded file
     * @param blob the path from which JMAP downloads an upload
     * @param mail as {@link ShownMail#messagesOf}
     */
    public record Contents(
            Instant killed,
            long export,
            long exportChecksum,
            List<Long> imports,
            String file,
            String blob,
            List<String> mail) {}

    static Stream<EarlierVersion> versions() {
        return EarlierVersion.SEVENTH.recordingsFromHere();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void embeddedStore(EarlierVersion version) throws IOException, InterruptedException {
        Path archive = version.recorded("encrypted-embedded.zip");
        Path contents = version.recorded("encrypted-embedded.json");
        PastSite site = site(version, Map.of());
        if (version.isRewritten()) {
            Files.writeString(contents, RecordJson.write(write(version, site)) + "\n");
            FolderArchive.pack(site.data.resolve("store"), archive);
        } else {
            FolderArchive.unpack(archive, site.data.resolve("store"));
        }
        assertWhole(site, RecordJson.readResult(Contents.class, Files.readString(contents)));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void cassandraStore(EarlierVersion version) throws IOException, InterruptedException {
        Path archive = version.recorded("encrypted-cassandra.cql.gz");
        Path contents = version.recorded("encrypted-cassandra.json");
        String name = "encrypted_" + version.commit();
        PastSite site = site(version, PastSite.onCassandra(CassandraNode.shared(), name));
        try (var keyspace = new StoredKeyspace(CassandraNode.shared())) {
            if (version.isRewritten()) {
                Files.writeString(contents, RecordJson.write(write(version, site)) + "\n");
                keyspace.save(name, archive);
            } else {
                keyspace.load(archive);
            }
        }
        assertWhole(site, RecordJson.readResult(Contents.class, Files.readString(contents)));
    }

    /**
     * With the real program. Each site has master keys of its own, and destroys the retired ones.
     */
    @Test
    @Proof
    void aStoreIsUpgradedAndRotatedTwiceAndItsStandbyTakesOver() throws Exception {
        EarlierVersion last = EarlierVersion.SEVENTH;
        Path credentials = Files.writeString(folder.resolve("credential-keys"), KeyedSite.newKey());
        var primary =
                new KeyedSite(
                        folder,
                        "primary",
                        credentials,
                        Map.of("jmap.enabled", true, "jmap.port", jmapPort));
        var standby = new KeyedSite(folder, "standby", credentials, Map.of());
        SecondFactorUsers users;
        Contents contents;
        try (CulverProcess earlier = primary.site.start(last);
                CulverProcess earlierStandby = standby.site.start(last)) {
            users = SecondFactorUsers.add(primary.site, last);
            standby.site.follow(primary.site, last);
            standby.site.awaitAllChanges();
            contents = write(last, primary.site, earlier);
            earlierStandby.stop();
        }
        try (standby;
                primary) {
            standby.restart();
            primary.restart();
            primary.rotate();
            primary.backUp();
            String refusal =
                    String.valueOf(assertThrows(Throwable.class, primary::retire).getMessage());
            assertTrue(
                    refusal.contains("task " + contents.export())
                            && refusal.contains("finalize-upgrade"),
                    refusal);

            standby.site.awaitAllChanges();
            standby.site.run("cluster", "finalize-upgrade");
            standby.site.awaitAllChanges();
            primary.site.run("cluster", "finalize-upgrade");
            primary.retire();
            primary.rotate();
            primary.backUp();
            primary.retire();
            assertServes(primary.site, contents, 2 + SecondFactorUsers.COUNT);

            standby.rotate();
            standby.retire();
            standby.site.awaitAllChanges();
            List<String> imported = ShownMail.messagesOf(primary.site.imap, PastMail.BOB);
            primary.site.run("site", "demote");
            standby.site.run("site", "promote");
            primary.close();

            users.assertLogInAt(standby.site);
            assertIterableEquals(
                    contents.mail(), ShownMail.messagesOf(standby.site.imap, PastMail.ALICE));
            assertIterableEquals(imported, ShownMail.messagesOf(standby.site.imap, PastMail.BOB));
            standby.site.run("account", "verify", "--all", "--content");
        }
    }

    private PastSite site(EarlierVersion version, Map<String, Object> store) throws IOException {
        Path keys = version.recorded("master-keys");
        if (Files.notExists(keys) && version.isRewritten()) {
            byte[] key = "This key is only for these tests".getBytes(UTF_8);
            Files.writeString(keys, Base64.getEncoder().encodeToString(key) + "\n");
        }
        Map<String, Object> settings = new HashMap<>(store);
        settings.put("mailbox.master-keys", keys.toString());
        settings.put("mailbox.encrypt-new-store", true);
        settings.put("jmap.enabled", true);
        settings.put("jmap.port", jmapPort);
        return new PastSite(folder, "site", settings);
    }

    private void assertWhole(PastSite site, Contents contents)
            throws IOException, InterruptedException {
        try (CulverServer _ = site.startAt(contents.killed().plus(OUTAGE))) {
            PastSite.assertNotFinalized(site.data);
            assertServes(site, contents, 2);
        }
    }

    private void assertServes(PastSite site, Contents contents, int accounts)
            throws IOException, InterruptedException {
        try (AdministrationClient client = AdministrationClient.open(site.data)) {
            assertIterableEquals(contents.mail(), ShownMail.messagesOf(site.imap, PastMail.ALICE));
            assertEquals(FILE, new String(download(client, contents.file()), UTF_8));
            assertEquals(BLOB, send(jmap(contents.blob())));
            assertEquals(contents.exportChecksum(), checksumOfFile(client, contents.export()));

            List<Task> imports =
                    contents.imports().stream().map(it -> awaitDone(client, it)).toList();
            assertTrue(imports.stream().anyMatch(it -> hasWaited(it, contents)), imports::toString);
            try (ImapClient bob = PastMail.logIn(site.imap, PastMail.BOB)) {
                for (int i = 0; i < IMPORTS; i++) {
                    var status = bob.command("STATUS Import" + i + " (MESSAGES)").orThrow();
                    String line = status.untagged().getFirst().text();
                    assertTrue(line.endsWith("(MESSAGES " + IMPORTED + ")"), line);
                }
            }

            String status = site.run("encryption", "status");
            assertTrue(status.contains("accounts with plain data: 0 of " + accounts), status);
            site.run("account", "verify", "--all", "--content");
        }
    }

    private static boolean hasWaited(Task task, Contents contents) {
        return task.interruptions() == 0 && task.ended().orElseThrow().isAfter(contents.killed());
    }

    private Contents write(EarlierVersion version, PastSite site)
            throws IOException, InterruptedException {
        try (CulverProcess earlier = site.start(version)) {
            return write(version, site, earlier);
        }
    }

    /** Ends by killing the process. */
    private Contents write(EarlierVersion version, PastSite site, CulverProcess earlier)
            throws IOException, InterruptedException {
        try (AdministrationClient client = AdministrationClient.open(site.data)) {
            new PastMail(site.imap, client).fillAlice();
            site.run(
                    version,
                    "account",
                    "add",
                    PastMail.BOB,
                    "--password=" + PastMail.password(PastMail.BOB));
            List<String> mail = ShownMail.messagesOf(site.imap, PastMail.ALICE);
            var inbox = Optional.of(MailboxName.INBOX);
            long export = client.operations().start(new ExportMail(ALICE, inbox, Optional.empty()));
            long checksum = checksumOfFile(client, export);
            StoredFile file = upload(client, "note.txt", FILE);
            String blob = uploadBlob();
            List<Long> imports = startImports(client);
            earlier.kill();
            return new Contents(Instant.now(), export, checksum, imports, file.value(), blob, mail);
        }
    }

    private static List<Long> startImports(AdministrationClient client) throws IOException {
        List<ImportMail> imports = new ArrayList<>();
        for (int i = 0; i < IMPORTS; i++) {
            String name = "Import" + i;
            String mbox =
                    IntStream.range(0, IMPORTED)
                            .mapToObj(it -> "Subject: %s %s\n\nText\n\n".formatted(name, it))
                            .map(it -> "From a@b Thu Jan  1 00:00:00 2026\n" + it)
                            .collect(Collectors.joining());
            StoredFile file = upload(client, "mail.mbox", mbox);
            imports.add(ImportMail.of(BOB, new MailboxName(name), file, Optional.empty()));
        }
        return imports.stream().map(client.operations()::start).toList();
    }

    private static Task awaitDone(AdministrationClient client, long number) {
        Task task;
        do {
            task = client.run(new AwaitTask(number, Optional.empty()));
        } while (!task.state().hasEnded());
        assertEquals(TaskState.DONE, task.state(), task::toString);
        return task;
    }

    private static long checksumOfFile(AdministrationClient client, long task) {
        var checksum = new CRC32();
        checksum.update(download(client, awaitDone(client, task).file().orElseThrow().value()));
        return checksum.getValue();
    }

    private static StoredFile upload(AdministrationClient client, String name, String text)
            throws IOException {
        return client.operations().upload(name, new ByteArrayInputStream(text.getBytes(UTF_8)));
    }

    private static byte[] download(AdministrationClient client, String key) {
        var octets = new ByteArrayOutputStream();
        client.operations().download(key).writeTo(octets);
        return octets.toByteArray();
    }

    /** Returns the path for its download. */
    private String uploadBlob() throws IOException, InterruptedException {
        String account = field("urn:ietf:params:jmap:mail", send(jmap("/.well-known/jmap")));
        var body = HttpRequest.BodyPublishers.ofString(BLOB);
        String blob = field("blobId", send(jmap("/jmap/upload/" + account).POST(body)));
        return "/jmap/download/%s/%s/blob.txt?type=text%%2Fplain".formatted(account, blob);
    }

    private static String field(String name, String json) {
        Matcher field = Pattern.compile('"' + name + "\":\"([^\"]+)\"").matcher(json);
        assertTrue(field.find(), json);
        return field.group(1);
    }

    private HttpRequest.Builder jmap(String path) {
        String login = PastMail.ALICE + ":" + PastMail.password(PastMail.ALICE);
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + jmapPort + path))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    }

    private static String send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(2, response.statusCode() / 100, response::body);
            return response.body();
        }
    }
}
