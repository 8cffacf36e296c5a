package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command at one mailbox node has the other one work on its own accounts. */
@Proof
class SharedWorkIT {
    private static final int ACCOUNTS = 24;
    private static final byte[] MESSAGE =
            ("Subject: hello\r\n\r\n" + "x".repeat(950)).getBytes(StandardCharsets.US_ASCII);

    private final List<Integer> nodes = List.of(CulverProcess.freePort(), CulverProcess.freePort());
    private final int management = CulverProcess.freePort();
    private final int imap = CulverProcess.freePort();
    @TempDir private Path folder;

    @Test
    void quotasAreReadAndMailIsMovedAndReturnedByBothNodes() throws Exception {
        try (var bucket = new FakeS3();
                var cluster = new Cluster(folder, CassandraNode.shared(), "shared_work")) {
            cluster.route(nodes);
            cluster.configure(settings(bucket));
            cluster.startMailbox(nodes.getFirst());
            cluster.startMailbox(nodes.getLast(), management);
            cluster.startSearch(nodes.getFirst()); // rows stay until their mail is indexed
            cluster.startFrontend(nodes.getFirst(), imap);
            Path data = Cluster.data(folder, "mailbox", nodes.getFirst(), 0);
            try (var administration = AdministrationClient.open(data)) {
                eventually(() ->
                        administration.run(new ShowCluster()).mailboxNodes().stream()
                                        .filter(it -> it.weight() == 100)
                                        .count()
                                == 2);
                for (int i = 0; i < ACCOUNTS; i++) {
                    administration.addAccount(
                            new LoginName("u" + i), Secret.of(CulverProcess.PASSWORD));
                    fill("u" + i);
                }
            }
            List<String> full =
                    IntStream.range(0, ACCOUNTS)
                            .filter(it -> it % 4 != 0)
                            .mapToObj(it -> "u" + it)
                            .sorted()
                            .toList();
            full.forEach(it ->
                    assertEquals(
                            0,
                            Culver.run("account", "quota", it, "--storage=1K", "--data=" + data)));

            assertEquals(
                    full,
                    CulverProcess.run("account", "list", "--nearly-full", "--data=" + data)
                            .lines()
                            .toList());
            CulverProcess.run("objects", "move", "--data=" + data);
            assertMailIs("in the bucket only", data);
            CulverProcess.run("objects", "return", "--data=" + data);
            assertMailIs("in the store only", data);

            for (String kind : List.of("nearly-full", "move-objects", "return-objects")) {
                assertTrue(
                        metrics()
                                .lines()
                                .anyMatch(it ->
                                        it.startsWith("culver_account_jobs_total")
                                                && it.contains(kind)),
                        kind);
            }
        }
    }

    private static String settings(FakeS3 bucket) {
        Map<String, Object> keys = new TreeMap<>(bucket.settings("objects"));
        Stream.of("objects.after", "objects.settle", "objects.delete-after", "mailbox.join-time")
                .forEach(it -> keys.put(it, "0s"));
        Stream.of("objects.delete-rows", "objects.single-copy").forEach(it -> keys.put(it, true));
        return keys.entrySet().stream()
                .map(it -> "%s: '%s'".formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining("\n  "));
    }

    private void fill(String login) {
        try (ImapClient client = ImapClient.connect(CulverProcess.loopback(imap))) {
            client.read();
            client.login(login, CulverProcess.PASSWORD).orThrow();
            client.append("INBOX", MESSAGE).orThrow();
        }
    }

    private static void assertMailIs(String place, Path data)
            throws IOException, InterruptedException {
        String status = CulverProcess.run("objects", "status", "--data=" + data);
        assertTrue(status.contains(place + ": " + ACCOUNTS + " messages"), status);
        CulverProcess.run("account", "verify", "--all", "--content", "--data=" + data);
    }

    private String metrics() throws IOException {
        try (var in =
                URI.create("http://127.0.0.1:" + management + "/prometheus").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
