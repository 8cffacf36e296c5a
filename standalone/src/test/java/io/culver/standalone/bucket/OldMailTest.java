package io.culver.standalone.bucket;

import static io.culver.standalone.bucket.BucketServer.assertMail;
import static io.culver.standalone.bucket.BucketServer.mail;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.PrivateFiles;
import io.culver.model.Octets;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.server.ConfigurationCheck;
import io.culver.standalone.server.CulverServer;
import io.culver.storage.BackupExpiry;
import io.culver.storage.UnusableStoreException;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.bucket.ObjectFault;
import io.culver.testkit.bucket.S3Server;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Old mail in a bucket, as clients and operators see it. */
@Tag("slow")
class OldMailTest {
    private static final List<byte[]> FEW =
            List.of(mail(1, 100), mail(2, 20_000), mail(3, 1_500_000));

    @TempDir private Path folder;
    private final FakeS3 bucket = new FakeS3();

    OldMailTest() throws IOException {}

    @AfterEach
    void stop() {
        bucket.close();
    }

    private Path data() {
        return folder.resolve("data");
    }

    private BucketServer serve(Map<String, Object> more) throws IOException {
        return new BucketServer(data(), bucket, more);
    }

    private String format(Path data) throws IOException {
        return Files.readString(data.resolve("store/FORMAT")).strip();
    }

    @Test
    void importedMailMovesWhenItsAccountIsOpen() throws IOException {
        try (var server =
                new BucketServer(data(), bucket, Map.of(), Commands.withCredentialKey())) {
            server.fill(FEW);
            server.run("account add bob --password=x");
            Commands.run(
                    0,
                    "import",
                    "--keep-uids",
                    "--data=" + data(),
                    "--from=imap://127.0.0.1:" + server.port(),
                    "--insecure-plaintext",
                    "--user=ada",
                    "--account=bob",
                    "--password=" + Commands.PASSWORD);
            String three = "done: 3 messages written, 3 read back, 3 deleted from the store";

            assertEquals(three, server.run("objects move").getLast());
            server.run("objects status");
            server.run("account open bob");
            assertEquals(three, server.run("objects move").getLast());
            server.run("account verify bob");
        }
    }

    @Test
    void onlyBodiesNeedTheBucket() throws IOException {
        try (BucketServer server = serve(Map.of())) {
            server.fill(FEW);
            assertEquals(
                    "done: 3 messages written, 3 read back, 3 deleted from the store",
                    server.run("objects move").getLast());
            assertTrue(
                    server.run("objects status")
                            .contains("in the bucket only: 3 messages, 1.5 MiB"));
            bucket.objects()
                    .contents()
                    .values()
                    .forEach(it ->
                            assertFalse(
                                    new String(it.shared(), StandardCharsets.ISO_8859_1)
                                            .contains("example.org")));
        }
        bucket.objects().set(ObjectFault.AWAY, 1);
        bucket.takeRequests();
        try (BucketServer server = serve(Map.of());
                ImapClient client = server.inbox()) {
            for (String command :
                    List.of(
                            "LIST \"\" * RETURN (STATUS (MESSAGES SIZE))",
                            "SORT (SUBJECT FROM) UTF-8 ALL",
                            "THREAD REFERENCES UTF-8 ALL",
                            "FETCH 1:* (FLAGS ENVELOPE BODYSTRUCTURE PREVIEW RFC822.SIZE BODY.PEEK[HEADER] BODY.PEEK[HEADER.FIELDS (FROM)])",
                            "COPY 1:* Archive")) {
                client.command(command).orThrow();
            }
            assertEquals(
                    "* SEARCH 2",
                    client.command("SEARCH BODY harbour2x")
                            .orThrow()
                            .untagged()
                            .getFirst()
                            .text()
                            .strip());
            client.append("INBOX", mail(4, 100)).orThrow();
            assertArrayEquals(
                    mail(4, 100),
                    client.command("FETCH 4 BODY.PEEK[]")
                            .orThrow()
                            .untagged()
                            .getFirst()
                            .literal());
            assertEquals(List.of(), bucket.takeRequests());
            for (int old = 1; old <= 3; old++) {
                String status = client.command("FETCH " + old + " BODY[]").status();
                assertTrue(status.startsWith("NO [UNAVAILABLE]"), status);
            }
            server.refuses("does not answer", "objects status");
            bucket.objects().heal();
            assertMail(List.of(FEW.get(0), FEW.get(1), FEW.get(2), mail(4, 100)), client);
            server.run("account verify --all --content");
        }
    }

    @Test
    void aMessageIsOneRequestAndADownloadAFew() throws IOException {
        List<byte[]> all =
                IntStream.rangeClosed(1, 600)
                        .mapToObj(it -> mail(it, it == 300 ? 1_500_000 : 5_000))
                        .toList();
        try (BucketServer server = serve(Map.of())) {
            server.fill(all);
            server.run("objects move");
        }
        for (int number : List.of(7, 300)) {
            assertEquals(1, requests(client -> fetch(client, all, number)));
        }
        long atOnce = requests(client -> assertMail(all, client));
        long upwards =
                requests(client ->
                        IntStream.rangeClosed(1, 600).forEach(it -> fetch(client, all, it)));
        long downwards =
                requests(client ->
                        IntStream.range(0, 600).forEach(it -> fetch(client, all, 600 - it)));
        System.out.println("requests for 600 messages: " + List.of(atOnce, upwards, downwards));
        assertTrue(Collections.max(List.of(atOnce, upwards, downwards)) <= 30);
    }

    private static void fetch(ImapClient client, List<byte[]> all, int number) {
        assertArrayEquals(
                all.get(number - 1),
                client.command("FETCH " + number + " BODY.PEEK[]")
                        .orThrow()
                        .untagged()
                        .getFirst()
                        .literal());
    }

    /** Of a server that has nothing in memory. */
    private long requests(Consumer<ImapClient> work) throws IOException {
        try (BucketServer server = serve(Map.of());
                ImapClient client = server.inbox()) {
            bucket.takeRequests();
            work.accept(client);
            return bucket.takeRequests().size();
        }
    }

    @Test
    void theDiskIsFreed() throws IOException {
        try (BucketServer server = serve(Map.of())) {
            server.fill(IntStream.range(0, 20).mapToObj(it -> mail(it, 1_000_000)).toList());
            assertTrue(storedOctets() > 14_000_000);
            server.run("objects move");
        }
        assertTrue(storedOctets() < 2_000_000);
    }

    private long storedOctets() throws IOException {
        try (Stream<Path> files = Files.list(data().resolve("store/rocksdb"))) {
            return files.mapToLong(it -> it.toFile().length()).sum();
        }
    }

    @Test
    void anIndexComesBackFromItsCopyInTheBucket() throws IOException {
        Map<String, Object> settings = new HashMap<>(bucket.settings("culver.objects"));
        settings.put("culver.search.copies", "always");
        try (CulverServer server = Commands.serve(data(), settings);
                var administration = AdministrationClient.open(data())) {
            Commands.addAccount(administration, "ada");
            try (ImapClient client = BucketServer.inbox(server)) {
                IntStream.range(0, 12)
                        .forEach(it -> client.append("INBOX", mail(it, 200_000)).orThrow());
                Commands.run(0, "search", "rebuild", "ada", "--data=" + data());
            }
        }
        assertTrue(bucket.takeRequests().stream().anyMatch(it -> it.matches("PUT .*/b0c4e700-.*")));
        PrivateFiles.deleteDirectory(data().resolve("search"));
        try (CulverServer server = Commands.serve(data(), settings);
                ImapClient client = BucketServer.inbox(server)) {
            assertEquals(
                    "* SEARCH 8",
                    client.command("SEARCH BODY harbour7x")
                            .orThrow()
                            .untagged()
                            .getFirst()
                            .text()
                            .strip());
            eventually(() ->
                    bucket.takeRequests().stream()
                            .anyMatch(it -> it.matches("GET .*/b0c4e700-.*")));
        }
    }

    @Test
    @Proof
    void aBucketThatHangsDelaysNoNewMail() throws Exception {
        List<byte[]> all = IntStream.rangeClosed(1, 40).mapToObj(it -> mail(it, 300_000)).toList();
        try (BucketServer server = serve(Map.of());
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.fill(all);
            server.run("objects move");
            bucket.set(FakeS3.Transport.HANGS);
            List<Future<String>> readers =
                    IntStream.rangeClosed(1, 12)
                            .mapToObj(it ->
                                    threads.submit(() -> {
                                        try (ImapClient client = server.inbox()) {
                                            return client.command(
                                                            "FETCH " + 3 * it + " BODY.PEEK[]")
                                                    .status();
                                        }
                                    }))
                            .toList();
            try (ImapClient client = server.inbox()) {
                int appended = 0;
                for (; readers.stream().noneMatch(Future::isDone); appended++) {
                    client.append("INBOX", mail(0, 100)).orThrow();
                }
                assertTrue(appended > ProofSize.of(1, 50), appended + " appended");
                for (Future<String> reader : readers) {
                    assertTrue(reader.get().startsWith("NO [UNAVAILABLE]"), reader.get());
                }
                bucket.set(FakeS3.Transport.SOUND);
                fetch(client, all, 3);
            }
        }
    }

    @Test
    void mailReturnsAndTheStoreNeedsNoBucket() throws IOException {
        try (BucketServer server = serve(Map.of())) {
            server.fill(FEW);
            server.run("objects move ada");
        }
        assertEquals("culver-store 8037", format(data()));
        String refusal =
                String.valueOf(
                        assertThrows(UnusableStoreException.class, () -> Commands.serve(data()))
                                .getMessage());
        assertTrue(refusal.contains("set culver.objects.endpoint"), refusal);
        Files.writeString(data().resolve("store/FORMAT"), "culver-store 8035\n");
        assertThrows(UnusableStoreException.class, () -> Commands.serve(data()));
        Files.writeString(data().resolve("store/FORMAT"), "culver-store 8037\n");
        try (BucketServer server = serve(Map.of())) {
            Map<String, Octets> lost = bucket.objects().lose(it -> it.contains("/"));
            server.refuses("3 are lost or damaged", "objects return");
            server.refuses("a return has not ended", "objects move");
            server.refuses("lost or damaged", "account pack ada " + folder.resolve("ada.pack"));
            bucket.objects().place(lost);
            assertEquals(
                    "done: 3 messages returned; the store needs no bucket",
                    server.run("objects return").getLast());
            assertTrue(server.run("objects status").contains("moving: off; all mail was returned"));
        }
        assertEquals("culver-store 8035", format(data()));
        try (CulverServer server = Commands.serve(data());
                ImapClient client = BucketServer.inbox(server)) {
            assertMail(FEW, client);
            Commands.refuses("no bucket is configured", "objects", "move", "--data=" + data());
        }
    }

    @Test
    void rowsStayUnlessTheOperatorAcceptsOneCopy() throws IOException {
        try (BucketServer server = serve(Map.of("single-copy", false))) {
            server.fill(FEW);
            assertTrue(server.run("objects move").getLast().contains("single-copy is off"));
            assertTrue(
                    server.run("objects status")
                            .contains("in the store and the bucket: 3 messages, 1.5 MiB"));
        }
        assertEquals("culver-store 8035", format(data()));
        try (var second = new FakeS3()) {
            Map<String, Object> settings = new HashMap<>(second.settings("second"));
            settings.put("single-copy", false);
            try (BucketServer server = serve(settings);
                    ImapClient client = server.inbox()) {
                assertTrue(
                        server.run("objects move").getLast().endsWith("3 deleted from the store"));
                bucket.objects().set(ObjectFault.AWAY, 1);
                assertMail(FEW, client);
            }
        }
    }

    @Test
    void roundsMoveAndCollectWithoutACommand() throws IOException {
        try (BucketServer server = serve(Map.of("round", "0s", "audit", "0s", "keep", "0s"))) {
            server.fill(FEW);
            eventually(() ->
                    server.run("objects status")
                            .contains("in the bucket only: 3 messages, 1.5 MiB"));
            server.run("account pack ada " + folder.resolve("ada.pack"));
            server.run("account delete ada --now");
            eventually(() -> bucket.objects().contents().size() == 2);
            server.run("account unpack " + folder.resolve("ada.pack"));
            server.run("account undelete ada");
            try (ImapClient client = server.inbox()) {
                assertMail(FEW, client);
            }
        }
    }

    @Test
    void aRestoredBackupReadsTheBucketAndChangesItOnlyOnceItIsAdopted() throws IOException {
        Path restored = folder.resolve("restored");
        try (BucketServer server = serve(Map.of())) {
            server.fill(FEW);
            server.run("objects move");
            String said = server.run("backup " + restored.resolve("store")).getLast();
            Instant until = BackupExpiry.read(restored.resolve("store")).orElseThrow();
            assertEquals("its old mail is in the bucket: it can be restored until " + until, said);
            assertEquals(34, Duration.between(Instant.now(), until).toDays());
            assertEquals("culver-store 8037", format(restored));
            server.run("objects move");
            try (var copy = new BucketServer(restored, bucket, Map.of());
                    ImapClient client = copy.rehearsing().inbox()) {
                assertMail(FEW, client);
                copy.refuses("another copy of this store", "objects move");
                copy.run("objects adopt");
                copy.run("objects move");
                server.refuses("another copy of this store", "objects move");
            }
        }
    }

    @Test
    void faultsOfTheBucketAreNamedAndCostNoMail() throws IOException {
        try (BucketServer server = serve(Map.of());
                var other = new FakeS3()) {
            server.fill(FEW);
            Map.of(
                            ObjectFault.WRONG_KEY,
                            "rejects the credentials",
                            ObjectFault.READ_ONLY,
                            "read-only",
                            ObjectFault.FULL,
                            "is full",
                            ObjectFault.FORGETS,
                            "does not return what it has accepted",
                            ObjectFault.WRONG_CLOCK,
                            "set the clocks",
                            ObjectFault.EXPIRES,
                            "a rule that deletes")
                    .forEach((fault, cause) -> {
                        bucket.objects().set(fault, 1);
                        server.refuses(cause, "objects move");
                        bucket.objects().heal();
                    });
            Map<String, Octets> marks = bucket.objects().lose(_ -> true);
            server.refuses("is empty", "objects move");
            new BucketServer(folder.resolve("other"), other, Map.of()).close();
            bucket.objects().place(other.objects().contents());
            server.refuses("another installation", "objects adopt");
            try (ImapClient client = server.inbox()) {
                assertMail(FEW, client);
            }
            bucket.objects().place(marks);
            server.run("objects move");
            String refusal =
                    String.valueOf(
                            assertThrows(
                                            UnusableStoreException.class,
                                            () ->
                                                    new BucketServer(
                                                            folder.resolve("third"),
                                                            bucket,
                                                            Map.of()))
                                    .getMessage());
            assertTrue(refusal.contains("belongs to another installation"), refusal);
        }
    }

    @Test
    void aChangedEndpointPausesMovingAndKeepsNewMailWorking() throws IOException {
        try (BucketServer server = serve(Map.of())) {
            server.fill(FEW);
            server.run("objects move");
        }
        try (var other = new FakeS3();
                var server = new BucketServer(data(), other, Map.of());
                ImapClient client = server.inbox()) {
            server.refuses("is empty, or is not the bucket", "objects status");
            assertTrue(client.command("FETCH 1 BODY[]").status().startsWith("NO [UNAVAILABLE]"));
            client.append("INBOX", mail(4, 100)).orThrow();
            assertEquals(Map.of(), other.objects().contents());
        }
    }

    @Test
    void badSettingsAreRefusedAndACheckTouchesNoBucket() throws IOException {
        Map.<Map<String, Object>, String>of(
                        Map.of("endpoint", "s3.example.org"),
                        "endpoint must be a URL",
                        Map.of("bucket", ""),
                        "set both",
                        Map.of("secret-key", ""),
                        "set either culver.objects.secret-key or",
                        Map.of("secret-key", "", "secret-key-file", folder + "/none"),
                        "cannot be read",
                        Map.of("settle", "-1s"),
                        "times must be from 0s",
                        Map.of("mebibytes-per-second", 0),
                        "at least 1",
                        Map.of("keys", folder + "/none"),
                        "does not exist")
                .forEach((settings, cause) -> {
                    String refusal =
                            String.valueOf(
                                    assertThrows(
                                                    ConfigurationException.class,
                                                    () -> serve(settings))
                                            .getMessage());
                    assertTrue(refusal.contains(cause), refusal);
                });
        Map<String, Object> settings = new HashMap<>(bucket.settings("culver.objects"));
        settings.put("culver.data", data().toString());
        settings.put("culver.imap.insecure-plaintext-login", true);
        ConfigurationCheck.run(settings);
        assertEquals(Map.of(), bucket.objects().contents());
    }

    @Test
    void aFileWithCredentialsCanBeReplaced() throws IOException {
        Path file = Files.writeString(folder.resolve("key"), "nobody\n");
        try (BucketServer server =
                serve(Map.of("access-key", "", "access-key-file", file.toString()))) {
            server.refuses("rejects the credentials", "objects status");
            assertTrue(server.run("cluster status").toString().contains(": paused: "));
            Files.writeString(file, S3Server.ACCESS_KEY + "\n");
            server.run("objects status");
        }
    }
}
