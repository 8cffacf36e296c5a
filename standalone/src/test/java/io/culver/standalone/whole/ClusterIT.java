package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.imap.RunningIdle;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import io.culver.testkit.transcript.CoveringTranscripts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** IMAP clients on a cluster with two front ends, two mailbox nodes and Cassandra. */
@Proof
class ClusterIT {
    private static final byte[] MESSAGE =
            "Subject: hello\r\n\r\nwords to find\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final Duration PUSH = ProofSize.of(ImapClient.TIMEOUT, Duration.ofSeconds(10));
    private static final String DAMAGED = "NO [CORRUPTION] Mailbox is damaged";

    private static final int CHANGES_PER_CHECK = 20;

    private static final int CHECKS_MAX = 40;

    private static final Pattern KEYWORD = Pattern.compile("k\\d+");

    @TempDir private static Path folder;

    private static Cluster cluster;
    private static int mailboxPort;
    private static int firstPort;
    private static int secondPort;
    private static int otherMailboxPort;
    private static int otherManagementPort;
    private static int thirdPort;

    @BeforeAll
    static void startCluster() throws IOException, InterruptedException {
        CassandraNode node = CassandraNode.shared();
        System.out.println("Cassandra: " + node.kind());
        cluster = new Cluster(folder, node, "cluster");
        cluster.certify();
        mailboxPort = CulverProcess.freePort();
        cluster.startMailbox(mailboxPort);
        cluster.startSearch(mailboxPort);
        firstPort = CulverProcess.freePort();
        secondPort = CulverProcess.freePort();
        cluster.startFrontend(mailboxPort, firstPort);
        cluster.startFrontend(mailboxPort, secondPort);
        otherMailboxPort = CulverProcess.freePort();
        otherManagementPort = CulverProcess.freePort();
        thirdPort = CulverProcess.freePort();
        cluster.startMailbox(otherMailboxPort, otherManagementPort);
        cluster.startFrontend(otherMailboxPort, thirdPort);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> sessions() throws IOException {
        Path data = Cluster.data(folder, "mailbox", mailboxPort, 0);
        return CoveringTranscripts.in(TranscriptsIT.TRANSCRIPTS, new ProcessHost(data, firstPort));
    }

    /** Rules E11, G16. */
    @Test
    void changesReachIdleClientsOfAnotherFrontEnd() {
        try (ImapClient writer = CulverProcess.logIn(firstPort);
                ImapClient reader = CulverProcess.logIn(secondPort)) {
            writer.command("CREATE shared").orThrow();
            writer.command("SELECT shared").orThrow();
            reader.command("SELECT shared").orThrow();
            RunningIdle idle = reader.idle();

            writer.append("shared", MESSAGE).orThrow();
            assertEquals("* 1 EXISTS", next(idle, "EXISTS"));
            writer.command("STORE 1 +FLAGS (\\Deleted)").orThrow();
            assertTrue(next(idle, "FETCH").contains("\\Deleted"));
            writer.command("EXPUNGE").orThrow();
            assertEquals("* 1 EXPUNGE", next(idle, "EXPUNGE"));

            idle.done();
            assertEquals(view(writer), view(reader), "both clients end with the same view");
        }
    }

    /** Rule J10. */
    @Test
    void anAppendedMessageIsFoundByTheNextSearch() {
        try (ImapClient client = CulverProcess.logIn(firstPort)) {
            client.command("CREATE searched").orThrow();
            client.append("searched", MESSAGE).orThrow();
            client.command("SELECT searched").orThrow();
            for (String key : List.of("SUBJECT ELL", "TEXT find", "BODY words", "UNSEEN")) {
                List<ResponseLine> found = client.command("SEARCH " + key).orThrow().untagged();
                assertEquals("* SEARCH 1", found.getFirst().text(), key);
            }
            List<ResponseLine> none = client.command("SEARCH TEXT absent").orThrow().untagged();
            assertEquals("* SEARCH", none.getFirst().text());
        }
    }

    @Test
    void twoMailboxNodesThatBothOwnAnAccountLoseNoStore() throws Exception {
        int keywords = 100;
        int stores = 10;
        try (ImapClient client = CulverProcess.logIn(firstPort)) {
            client.command("CREATE contended").orThrow();
            for (int i = 0; i < stores; i++) {
                client.append("contended", MESSAGE).orThrow();
            }
        }
        ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
        List<Thread> threads = new ArrayList<>();
        for (int half = 0; half < 4; half++) {
            int port = half % 2 == 0 ? firstPort : thirdPort;
            int from = half * keywords / 4;
            threads.add(
                    Thread.ofVirtual()
                            .start(() ->
                                    storeKeywords(port, from, keywords / 4, stores, failures)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertEquals(List.of(), List.copyOf(failures));
        Set<String> expected = new TreeSet<>();
        for (int i = 0; i < keywords; i++) {
            expected.add("k" + i);
        }
        for (int port : List.of(firstPort, thirdPort)) {
            try (ImapClient client = CulverProcess.logIn(port)) {
                client.command("SELECT contended").orThrow();
                Response flags = client.command("FETCH 1:* (FLAGS)").orThrow();
                assertEquals(stores, flags.untagged().size());
                flags.untagged().forEach(line -> assertEquals(expected, keywords(line.text())));
            }
        }
    }

    /**
     * Invariant I1. A node that has the account in memory still serves it. A node that must read
     * damaged data refuses, but serves all other accounts and messages.
     */
    @Test
    void refusesOnlyCommandsThatNeedDamagedData() throws IOException, InterruptedException {
        try (var rows = new StoredRows(CassandraNode.shared(), "cluster")) {
            fill("bad-entry");
            rows.damageEntry("bad-entry");
            fill("bad-checkpoint");
            changeUntilCheckpoint("bad-checkpoint", rows);
            fill("bad-content");
            append("bad-content", "third");
            rows.damageNewestMessage("bad-content");
        }
        for (String login : List.of("bad-entry", "bad-checkpoint")) {
            try (ImapClient client = ImapClient.connect(CulverProcess.loopback(thirdPort))) {
                client.read();
                Response response = client.login(login, CulverProcess.PASSWORD);
                // A login needs only the outline, unless that is too far behind the log.
                if (response.status().startsWith("OK")) {
                    assertEquals(DAMAGED, client.command("SELECT INBOX").status());
                } else {
                    assertTrue(response.status().startsWith("NO [UNAVAILABLE]"), response.status());
                }
            }
        }
        try (ImapClient client = logIn(thirdPort, "bad-content")) {
            client.command("SELECT INBOX").orThrow();
            assertEquals(DAMAGED, client.command("FETCH 3 BODY.PEEK[]").status());
            assertReads(client, 1, "first");
            assertReads(client, 2, "second");
            client.command("STORE 3 +FLAGS (\\Flagged)").orThrow();
        }
        fill("unhurt");
        try (ImapClient client = logIn(thirdPort, "unhurt")) {
            client.command("SELECT INBOX").orThrow();
            assertReads(client, 2, "second");
            client.command("STORE 1:* +FLAGS (\\Seen)").orThrow();
        }
        String metrics = metrics(otherManagementPort);
        assertTrue(metrics.contains("culver_owner_damaged 2.0"), metrics);
        assertTrue(metrics.contains("culver_content_damages_total 1.0"), metrics);
    }

    private static void fill(String login) {
        Path data = Cluster.data(folder, "mailbox", mailboxPort, 0);
        try (var administration = AdministrationClient.open(data)) {
            administration.addAccount(new LoginName(login), Secret.of(CulverProcess.PASSWORD));
        }
        append(login, "first");
        append(login, "second");
    }

    private static ImapClient logIn(int port, String login) {
        ImapClient client = ImapClient.connect(CulverProcess.loopback(port));
        client.read();
        client.login(login, CulverProcess.PASSWORD).orThrow();
        return client;
    }

    private static void append(String login, String subject) {
        String message = "Subject: %s\r\n\r\nof the %s\r\n".formatted(subject, subject);
        try (ImapClient client = logIn(firstPort, login)) {
            client.append("INBOX", message.getBytes(StandardCharsets.US_ASCII)).orThrow();
        }
    }

    private static void assertReads(ImapClient client, int message, String subject) {
        Response answer = client.command("FETCH " + message + " BODY.PEEK[TEXT]").orThrow();
        assertTrue(answer.untagged().toString().contains("of the " + subject));
    }

    /** Makes large changes until there is a checkpoint, and damages it. */
    private static void changeUntilCheckpoint(String login, StoredRows rows) {
        try (ImapClient client = logIn(firstPort, login)) {
            client.command("SELECT INBOX").orThrow();
            for (int i = 0; rows.damageCheckpoint(login) == 0; i++) {
                assertTrue(i < CHECKS_MAX, "no checkpoint");
                for (int j = 0; j < CHANGES_PER_CHECK; j++) {
                    client.command("STORE 1 FLAGS.SILENT (" + keywords(j % 2) + ")").orThrow();
                }
            }
        }
    }

    /** Many long keywords, different ones for each number. */
    private static String keywords(int number) {
        return IntStream.range(0, 60)
                .mapToObj(i -> "k" + number + "-" + "x".repeat(50) + i)
                .collect(Collectors.joining(" "));
    }

    private static String metrics(int port) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(
                                            URI.create("http://127.0.0.1:" + port + "/prometheus"))
                                    .build(),
                            BodyHandlers.ofString())
                    .body();
        }
    }

    /** Adds each keyword to each message by a STORE of its own: 1,000 in all threads together. */
    private static void storeKeywords(
            int port,
            int from,
            int count,
            int messages,
            ConcurrentLinkedQueue<Throwable> failures) {
        try (ImapClient client = CulverProcess.logIn(port)) {
            client.command("SELECT contended").orThrow();
            for (int keyword = from; keyword < from + count; keyword++) {
                for (int message = 1; message <= messages; message++) {
                    client.command("STORE " + message + " +FLAGS.SILENT (k" + keyword + ")")
                            .orThrow();
                }
            }
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    private static Set<String> keywords(String line) {
        Set<String> keywords = new TreeSet<>();
        Matcher matcher = KEYWORD.matcher(line);
        while (matcher.find()) {
            keywords.add(matcher.group());
        }
        return keywords;
    }

    private static String next(RunningIdle idle, String word) {
        while (true) {
            Optional<ResponseLine> line = idle.next(PUSH);
            String text = line.map(ResponseLine::text).orElseThrow();
            if (text.contains(word)) {
                return text;
            }
        }
    }

    private static List<String> view(ImapClient client) {
        return client.command("UID FETCH 1:* (UID FLAGS)").orThrow().untagged().stream()
                .map(ResponseLine::text)
                .toList();
    }
}
