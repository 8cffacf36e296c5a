package io.culver.standalone.erasure;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.CoreHooks;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.IndexFiles;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.IndexFile;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import io.culver.node.feature.bucket.access.ParcelRecords;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.node.feature.bucket.domain.PackedMessage;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.console.LateClock;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After its sweep, no word of a message is in a row, a file, an index, a copy or the bucket. */
abstract class ExpungedMessageContract {
    private static final Duration LONG_AGO = Duration.ofDays(20);
    private static final List<String> PARTS =
            List.of("subject", "address", "messageid", "body", "attachment");
    private static final List<String> GONE = List.of("small", "large");

    @TempDir Path data;

    private final LateClock clock = new LateClock();
    private final Map<String, byte[]> secrets = new HashMap<>();
    private FakeS3 bucket;
    private CulverServer server;
    private AccountId account;

    abstract Map<String, Object> storeSettings();

    abstract Traces inRows(Traces traces) throws IOException;

    private CulverServer start() throws IOException {
        Map<String, Object> settings = new HashMap<>(bucket.settings("culver.objects"));
        settings.putAll(storeSettings());
        settings.put("culver.data", data.toString());
        settings.put("culver.imap.port", 0);
        settings.put("culver.imap.insecure-plaintext-login", true);
        settings.put("culver.search.copies", "always");
        settings.put("culver.search.copy-messages", 1);
        settings.put("culver.objects.after", "0s");
        settings.put("culver.objects.settle", "0s");
        return CulverServer.start(Settings.of(settings), clock);
    }

    @BeforeEach
    void addAccount() throws IOException {
        bucket = new FakeS3();
        server = start();
        clock.lag(LONG_AGO);
        try (var administration = AdministrationClient.open(data)) {
            account = administration.addAccount(new LoginName("ada"), Secret.of("correct horse"));
        }
    }

    @AfterEach
    void stop() {
        server.close();
        bucket.close();
    }

    @Test
    void leavesNoTrace() throws IOException {
        try (ImapClient client = inbox()) {
            client.append("INBOX", message("small", 0)).orThrow();
            client.append("INBOX", message("large", 200_000)).orThrow();
            client.append("INBOX", message("kept", 0))
                    .orThrow(); // a draft with the same Message-ID
            client.append("INBOX", message("kept", 900_000)).orThrow();
            client.append("INBOX", message("other", 900_001)).orThrow();
        }
        clock.lag(Duration.ZERO); // the bucket has the real time
        run("search", "rebuild", "ada");
        run("objects", "move");
        eventually(() -> copies().find(account).copy().isPresent());
        Set<BlobId> filesBefore = indexObjects();
        assertFalse(filesBefore.isEmpty());
        noteSecrets();
        assertEquals(List.of(), words(GONE).inCopy(copies(), account).missing());
        expungeLongAgo();
        server.close();
        assertEquals(List.of(), inRows(markers()).missing());
        assertEquals(List.of(), words(GONE).inFiles(data.resolve("search")).missing());

        clock.lag(Duration.ZERO);
        server = start();
        sweepTwoRounds();
        assertEquals(Map.of(), markers().inCopy(copies(), account).inBucket(bucket).places());
        // The key of an index file stays, so the bucket may have only those that were just
        // searched.
        assertEquals(largeFilesOfCopy(), indexObjects());
        assertFalse(indexObjects().isEmpty() || indexObjects().containsAll(filesBefore));
        assertEquals(List.of(), words(List.of("kept")).inCopy(copies(), account).missing());
        Instant nextWeek = clock.instant().plus(Duration.ofDays(7));
        store().disk().scrub().ifPresent(it -> assertTrue(it.runIfDue(nextWeek)));
        server.close();
        assertEquals(Map.of(), inRows(markers()).inFiles(data).places());
        assertEquals(List.of(), inRows(new Traces().octets("link", link("kept"))).missing());

        server = start();
        run("account", "verify", "ada", "--content");

        run("account", "delete", "ada");
        eventually(() -> Files.notExists(data.resolve("search").resolve(account.toString())));
    }

    private void expungeLongAgo() {
        clock.lag(LONG_AGO);
        try (ImapClient client = inbox()) {
            client.command("STORE 1:3 +FLAGS (\\Deleted)").orThrow();
            client.command("EXPUNGE").orThrow();
        }
    }

    private void sweepTwoRounds() {
        CoreHooks hooks = server.node().orElseThrow().core().hooks();
        assertTrue(hooks.sweep(account));
        eventually(() -> copies().find(account).copy().orElseThrow().purged().isAfter(ModSeq.ZERO));
        var _ = hooks.sweep(account);
    }

    /**
     * What stands for a message without being its text. Its parcel is unreadable without the seed.
     */
    private void noteSecrets() {
        var records = new ParcelRecords(store().parcels(), new SplittableRandom(1));
        List<PackedMessage> packed = records.label(account, 0).installed().getFirst().messages();
        for (int i = 0; i < GONE.size(); i++) {
            secrets.put("seed of " + GONE.get(i), packed.get(i).seed().toArray());
            secrets.put("link of " + GONE.get(i), link(GONE.get(i)));
        }
    }

    private static byte[] link(String name) {
        byte[] id = (word(name, "messageid") + "@example.org").getBytes(StandardCharsets.US_ASCII);
        return Arrays.copyOf(Sha256.create().digest(id), Long.BYTES);
    }

    private Traces markers() {
        Traces traces = words(GONE);
        secrets.forEach(traces::octets);
        return traces;
    }

    private static Traces words(List<String> names) {
        return new Traces()
                .words(
                        names.stream()
                                .flatMap(name -> PARTS.stream().map(part -> word(name, part)))
                                .toList());
    }

    private static String word(String name, String part) {
        return name + "x" + part + "x" + name;
    }

    /** Enough noise makes the files of the index so large that they go to the bucket. */
    private static byte[] message(String name, int noise) {
        byte[] random = new byte[noise * 3 / 4];
        new SplittableRandom(noise).nextBytes(random);
        Base64.Encoder base64 = Base64.getMimeEncoder();
        String attached =
                base64.encodeToString(word(name, "attachment").getBytes(StandardCharsets.US_ASCII));
        return """
        Subject: %s
        From: %s@example.org
        Message-ID: <%s@example.org>
        In-Reply-To: <root@example.org>
        Content-Type: multipart/mixed; boundary=b

        --b

        %s
        %s
        --b
        Content-Type: text/plain
        Content-Disposition: attachment
        Content-Transfer-Encoding: base64

        %s
        --b--
        """
                .replace("\n", "\r\n")
                .formatted(
                        word(name, "subject"),
                        word(name, "address"),
                        word(name, "messageid"),
                        word(name, "body"),
                        base64.encodeToString(random),
                        attached)
                .getBytes(StandardCharsets.US_ASCII);
    }

    private Set<BlobId> largeFilesOfCopy() {
        return copies().find(account).copy().orElseThrow().files().stream()
                .map(IndexFile::blob)
                .filter(IndexFiles::isInBucket)
                .collect(Collectors.toSet());
    }

    private Set<BlobId> indexObjects() {
        return bucket.objects().contents().keySet().stream()
                .flatMap(it -> ObjectName.parse(it).stream())
                .map(it -> new BlobId(it.id()))
                .filter(IndexFiles::isInBucket)
                .collect(Collectors.toSet());
    }

    private IndexCopies copies() {
        return server.node().orElseThrow().core().mail().indexCopies();
    }

    private Store store() {
        return server.node().orElseThrow().core().mail().store();
    }

    private void run(String... command) {
        String[] words =
                Stream.concat(Stream.of(command), Stream.of("--data=" + data))
                        .toArray(String[]::new);
        assertEquals(0, Culver.commandLine(words).execute(words), String.join(" ", command));
    }

    private ImapClient inbox() {
        var client = ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        client.login("ada", "correct horse").orThrow();
        client.command("SELECT INBOX").orThrow();
        return client;
    }
}
